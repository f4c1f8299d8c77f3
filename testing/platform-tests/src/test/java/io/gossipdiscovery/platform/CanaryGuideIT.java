package io.gossipdiscovery.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.network.GuidePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script of release.md with a bad release, one that never starts and a good one, while the storefront calls. */
@ExtendWith(KubernetesExtension.class)
@Tag("release")
class CanaryGuideIT {

    private final GuidePage page = new GuidePage("release.md", CanaryGuideIT.class);

    @TempDir
    Path directory;

    @Test
    void onlyAGoodReleasePassesAndTheDeploymentStaysUnchanged(Shop shop) throws IOException {
        Files.writeString(directory.resolve("cluster.key"), shop.key());
        Files.copy(Path.of("../../extensions/cli/target/gossip.jar"), directory.resolve("gossip-discovery-cli.jar"));
        shop.cluster()
                .shell(
                        directory,
                        "java -jar gossip-discovery-cli.jar read-only-key --key-file cluster.key > read-only.key");
        String script = page.block("orders-canary").text();
        List<String> before = shop.awaitOrders();

        Traffic traffic = shop.callOrders();
        assertThat(run(shop, script, "bad"))
                .containsSubsequence(
                        "Rejected: orders bad has more errors", "500", "[pod/orders-canary-", "deleted", "exit code 1");
        assertThat(run(shop, script.replace("--timeout=5m", "--timeout=5s"), "missing"))
                .containsSubsequence("timed out", "deleted", "exit code 1");
        assertThat(shop.awaitOrders()).isEqualTo(before);
        traffic.stop();

        traffic = shop.callOrders();
        assertThat(run(shop, script, "2")).containsSubsequence("Passed: orders 2", "deleted", "exit code 0");
        assertThat(shop.awaitOrders()).isEqualTo(before);
        traffic.stopAndAssertNoneFailed();
    }

    private String run(Shop shop, String script, String tag) throws IOException {
        Files.writeString(directory.resolve("canary.sh"), script);
        return shop.cluster().shell(directory, "set +e; sh canary.sh " + tag + " 2>&1; echo exit code $?");
    }
}
