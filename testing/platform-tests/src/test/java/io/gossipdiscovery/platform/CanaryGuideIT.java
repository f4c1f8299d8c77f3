package io.gossipdiscovery.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.network.GuidePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script of release.md with a bad and a good release, while the storefront calls. */
@ExtendWith(KubernetesExtension.class)
@Tag("release")
class CanaryGuideIT {

    private final GuidePage page = new GuidePage("release.md", CanaryGuideIT.class);

    @TempDir
    Path directory;

    @Test
    void aBadReleaseStopsAtItsFirstPodAndAGoodOneIsRolledOut(Shop shop) throws IOException {
        Files.writeString(directory.resolve("cluster.key"), shop.key());
        String script =
                """
            gossip() { java -jar "%s" "$@"; }
            gossip read-only-key --key-file cluster.key > read-only.key
            """.formatted(Path.of("../../extensions/cli/target/gossip.jar").toAbsolutePath())
                        + page.block("gossip canary").text();
        List<String> before = shop.awaitOrders();
        Traffic traffic = shop.callOrders();

        String bad = script.replace("tag=2", "tag=bad").replace("gossip canary", "gossip canary --timeout 75");
        assertThatThrownBy(() -> shop.cluster().shell(directory, bad))
                .hasMessageContainingAll("orders bad has a higher error rate", "500");
        assertThat(shop.awaitOrders()).isEqualTo(before);
        traffic.stop();

        traffic = shop.callOrders();
        try {
            assertThat(shop.cluster().shell(directory, script)).contains("Passed: orders 2");
            assertThat(shop.awaitOrders()).doesNotContainAnyElementsOf(before);
            traffic.stopAndAssertNoneFailed();
        } finally {
            shop.namespace().kubectl("rollout", "undo", "deployment/orders");
            shop.awaitOrders();
        }
    }
}
