package io.gossipdiscovery.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.network.GuideBlocks;
import io.gossipdiscovery.spring.node.GossipNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** The recipe of production.md that takes a version out of service from one place. */
@Tag("integration")
class VersionSwitchTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** With a size limit of zero, a write fails after the file has been emptied, as on a full disk. */
    @Test
    @Tag("linux")
    @EnabledOnOs(OS.LINUX)
    void aWriteThatFailsLeavesTheStatusAsItWas(@TempDir Path folder) throws Exception {
        String command = new GuideBlocks(getClass()).block("echo UP").text().replace("/switch/", "");
        Path file = Files.writeString(folder.resolve("orders-1.5"), "OUT_OF_SERVICE");

        assertThat(run("ulimit -f 0; " + command, folder)).isNotZero();
        assertThat(file).hasContent("OUT_OF_SERVICE");

        assertThat(run(command, folder)).isZero();
        assertThat(file).hasContent("UP");
    }

    private static int run(String script, Path folder) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", script)
                .directory(folder.toFile())
                .start()
                .waitFor();
    }

    @Test
    void aSharedFileTakesOneVersionOutOfServiceAlsoAfterARestart(@TempDir Path folder) throws IOException {
        String setting =
                new GuideBlocks(getClass()).block("status-file").text().strip().replace(": /switch", "=" + folder);
        Files.writeString(folder.resolve("orders-1.4"), "UP");
        Path file = Files.writeString(folder.resolve("orders-1.5"), "UP");
        try (Applications applications = new Applications()) {
            var good = applications.start("orders", ShopApplication.class, setting, "spring.application.version=1.4");
            var bad = applications.start("orders", ShopApplication.class, setting, "spring.application.version=1.5");
            Callable<List<String>> listed = () -> good.getBean(DiscoveryClient.class).getInstances("orders").stream()
                    .map(it -> String.valueOf(it.getPort()))
                    .toList();
            await().atMost(LIMIT).until(listed, it -> it.size() == 2);

            Files.writeString(file, "OUT_OF_SERVICE");

            await().atMost(LIMIT).until(listed, List.of(Applications.port(good))::equals);
            bad.close();
            var restarted =
                    applications.start("orders", ShopApplication.class, setting, "spring.application.version=1.5");
            assertThat(restarted.getBean(GossipNode.class).discovery().registered())
                    .map(Instance::status)
                    .containsOnly(InstanceStatus.OUT_OF_SERVICE);
        }
    }
}
