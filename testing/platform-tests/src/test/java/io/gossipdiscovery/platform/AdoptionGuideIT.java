package io.gossipdiscovery.platform;

import static io.gossipdiscovery.platform.shop.Route.NEW_CONNECTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuideBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * Follows kubernetes.md under load, with checkout and stock, which get the starter alone. The storefront calls
 * checkout throughout, so it needs the fallback of the calls module while checkout has no gossip.
 */
@ExtendWith(KubernetesExtension.class)
@StorefrontWithCalls
@Tag("release")
@Tag("kubernetes")
class AdoptionGuideIT {
    private static final String WITH_STARTER = "images: [{name: example/without-gossip, newName: example/checkout}]\n";

    private final GuideBlocks guide = new GuideBlocks(AdoptionGuideIT.class);

    @TempDir
    Path manifests;

    @Test
    void theWayInAndTheWayBackLoseNoCall(Shop shop) throws IOException {
        Namespace namespace = shop.namespace();
        String storefront = shop.awaitStorefront();
        Files.copy(Path.of("src/test/resources/existing.yaml"), manifests.resolve("existing.yaml"));
        FileSystemUtils.copyRecursively(Namespace.MANIFESTS.resolve("gossip"), manifests.resolve("gossip"));
        List<String> stock = apply(shop, "");
        Traffic traffic = shop.call("checkout");
        traffic.awaitServedBy(stock);
        assertThat(namespace.stateOf("checkout", storefront)).isEqualTo("FALLBACK");

        stock = apply(shop, guide.block("components").text() + WITH_STARTER);
        traffic.awaitServedBy(stock);
        assertThat(namespace.stateOf("checkout", storefront)).isEqualTo("CALLABLE");

        String checkout = setVariable(namespace, "UPSTREAM_BALANCED=true");
        traffic.awaitServedBy(stock);
        assertThat(namespace.get(checkout, "/actuator/metrics/gossip.callable.instances"))
                .as("the services that checkout calls by gossip")
                .contains("stock");
        namespace.assertNoWarnings(List.of(checkout));
        namespace.assertNoWarnings(stock);

        setVariable(namespace, "UPSTREAM_BALANCED-");
        traffic.awaitServedBy(apply(shop, ""));
        assertThat(namespace.stateOf("checkout", storefront)).isEqualTo("FALLBACK");

        assertThat(traffic.stopAndAssertNoneFailed()
                        .on(NEW_CONNECTIONS)
                        .failed()
                        .list())
                .isEmpty();
        namespace.kubectl("delete", "--kustomize", manifests.toString());
        guide.assertAllBlocksUsed();
    }

    /** Rolls out the kustomization with these further lines, and returns the pods of stock. */
    private List<String> apply(Shop shop, String lines) throws IOException {
        Files.writeString(manifests.resolve("kustomization.yaml"), "resources: [existing.yaml]\n" + lines);
        shop.cluster().shell(manifests, guide.block("--kustomize").text());
        shop.namespace().awaitReady("app=checkout", 1);
        return shop.namespace().awaitReady("app=stock", 2);
    }

    /** Rolls out checkout with a changed variable, and returns its pod. */
    private static String setVariable(Namespace namespace, String change) {
        namespace.kubectl("set", "env", "deployment/checkout", change);
        namespace.awaitRollout("checkout");
        return namespace.awaitReady("app=checkout", 1).get(0);
    }
}
