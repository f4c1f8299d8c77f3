package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.ExcludedPodsIT.BLUE;
import static io.gossipdiscovery.platform.ExcludedPodsIT.GREEN;
import static io.gossipdiscovery.platform.ExcludedPodsIT.REPLICAS;
import static io.gossipdiscovery.platform.ExcludedPodsIT.assertGetNoCalls;
import static io.gossipdiscovery.platform.ExcludedPodsIT.removePayments;

import io.gossipdiscovery.network.GuideBlocks;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the {@code kubectl} commands that prepare the namespace, deploy an application and make a blue/green release. */
@ExtendWith(KubernetesExtension.class)
@Tag("kubernetes")
class KubernetesGuideIT {
    private static final GuideBlocks GUIDE = new GuideBlocks(KubernetesGuideIT.class);

    /** Runs the first commands of the guide, with which the {@link Shop} of all tests begins. */
    static Namespace deploy(Cluster cluster, String key) {
        String fixedKey = "openssl() { echo " + key + "; }\n";
        cluster.shell(
                Path.of("target"), fixedKey + GUIDE.block("create namespace").text());
        Namespace namespace = new Namespace(cluster, "shop");
        cluster.shell(Namespace.MANIFESTS, GUIDE.block("cluster.yaml").text());
        run(cluster, GUIDE.block("network-policy.yaml"));
        run(cluster, GUIDE.block("kubernetes.yaml"));
        return namespace;
    }

    @Test
    void thePodsJoinAndAPreviewGetsNoCallsUntilItIsPromoted(Shop shop) {
        Cluster cluster = shop.cluster();
        Namespace namespace = shop.namespace();
        shop.awaitOrders();
        run(cluster, GUIDE.block("rollout status"));

        run(cluster, GUIDE.block("blue-green.yaml"));
        // The calls begin before the pods start, so that no call to a starting preview is missed.
        Traffic traffic = shop.call("payments");
        List<String> blue = namespace.awaitReady(BLUE, REPLICAS);
        List<String> green = namespace.awaitReady(GREEN, REPLICAS);
        traffic.countOnceServedBy(blue).continueFor(4);

        int promotion = traffic.round();
        run(cluster, GUIDE.block("color=green"));
        traffic.awaitServedBy(Pod.names(namespace.pods("app=payments")));
        run(cluster, GUIDE.block("color=blue"));
        traffic.awaitServedBy(green);

        traffic.stopAndAssertNoneFailed();
        assertGetNoCalls("the preview", green, traffic.callsFrom(0).before(promotion));
        removePayments(namespace);
        GUIDE.assertAllBlocksUsed();
    }

    private static void run(Cluster cluster, GuideBlocks.Block block) {
        block.assertSampleIsIn(cluster.shell(Namespace.MANIFESTS, block.text()));
    }
}
