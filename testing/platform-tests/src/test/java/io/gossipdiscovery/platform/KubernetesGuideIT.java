package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.ExcludedPodsIT.BLUE;
import static io.gossipdiscovery.platform.ExcludedPodsIT.GREEN;
import static io.gossipdiscovery.platform.ExcludedPodsIT.REPLICAS;
import static io.gossipdiscovery.platform.ExcludedPodsIT.assertGetNoCalls;
import static io.gossipdiscovery.platform.ExcludedPodsIT.removePayments;

import io.gossipdiscovery.network.GuidePage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the {@code kubectl} commands of deploy.md, the blue/green release, and those of
 * kubernetes.md that prepare the namespace.
 */
@ExtendWith(KubernetesExtension.class)
@Tag("kubernetes")
class KubernetesGuideIT {
    private static final GuidePage PAGE = new GuidePage("deploy.md", KubernetesGuideIT.class);

    private static final GuidePage RELEASE = new GuidePage("release.md", KubernetesGuideIT.class);

    /** Runs the first commands of the guide, with which the {@link Shop} of all tests begins. */
    static Namespace deploy(Cluster cluster, String key) {
        GuidePage first = new GuidePage("kubernetes.md", KubernetesGuideIT.class);
        String fixedKey = "openssl() { echo " + key + "; }\n";
        cluster.shell(
                Path.of("target"), fixedKey + first.block("create namespace").text());
        Namespace namespace = new Namespace(cluster, "shop");
        cluster.shell(Namespace.MANIFESTS, first.block("cluster.yaml").text());
        first.assertAllBlocksUsed();
        run(cluster, PAGE.block("network-policy.yaml"));
        run(cluster, PAGE.block("kubernetes.yaml"));
        return namespace;
    }

    @Test
    void thePodsJoinAndAPreviewGetsNoCallsUntilItIsPromoted(Shop shop) {
        Cluster cluster = shop.cluster();
        Namespace namespace = shop.namespace();
        shop.awaitOrders();
        run(cluster, PAGE.block("rollout status"));

        run(cluster, RELEASE.block("blue-green.yaml"));
        // The calls begin before the pods start, so that no call to a starting preview is missed.
        Traffic traffic = shop.call("payments");
        List<String> blue = namespace.awaitReady(BLUE, REPLICAS);
        List<String> green = namespace.awaitReady(GREEN, REPLICAS);
        traffic.countOnceServedBy(blue).continueFor(4);

        int promotion = traffic.round();
        run(cluster, RELEASE.block("color=green"));
        traffic.awaitServedBy(Pod.names(namespace.pods("app=payments")));
        run(cluster, RELEASE.block("color=blue"));
        traffic.awaitServedBy(green);

        traffic.stopAndAssertNoneFailed();
        assertGetNoCalls("the preview", green, traffic.callsFrom(0).before(promotion));
        removePayments(namespace);
        PAGE.assertAllBlocksUsed();
        RELEASE.assertAllBlocksUsed();
    }

    private static void run(Cluster cluster, GuidePage.Block block) {
        block.assertSampleIsIn(cluster.shell(Namespace.MANIFESTS, block.text()));
    }
}
