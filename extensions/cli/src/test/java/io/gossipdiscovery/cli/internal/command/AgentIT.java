package io.gossipdiscovery.cli.internal.command;

import static io.gossipdiscovery.cli.internal.command.TestCluster.await;
import static io.gossipdiscovery.processes.Ports.freePort;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.node.RunningNode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.sites.internal.LinkNode;
import io.gossipdiscovery.sites.internal.link.SiteSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code gossip agent} as a process, and sends it signals. */
@Tag("linux")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX signals")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class AgentIT {
    private static final String KEY = "A".repeat(43) + "=";

    private final TestCluster cluster = new TestCluster(KEY);
    private final RunningNode caller = cluster.start("shop", "");
    private final int port = freePort();

    @TempDir
    private Path folder;

    private ChildProcess gossip;

    @AfterEach
    void stop() {
        gossip.close();
        cluster.close();
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    }

    private void start(String options, String... lastArguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.addAll(List.of("-jar", "target/gossip.jar"));
        command.addAll(List.of(cluster.withSeed((options + " --bind-port 0").split(" "))));
        command.addAll(List.of(lastArguments));
        ProcessBuilder builder = ChildProcess.jvm(command);
        builder.environment().put(Gossip.KEY_VARIABLE, KEY);
        // The JVM would print these options to the log.
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        gossip = ChildProcess.start(builder, folder.resolve("log"));
    }

    private Instance awaitStatus(InstanceStatus status) {
        await(() -> caller.catalog().all("orders").stream()
                .anyMatch(it -> it.instance().status() == status));
        return caller.catalog().all("orders").get(0).instance();
    }

    private void awaitLeft() {
        await(() -> caller.members().stream().anyMatch(it -> it.status() == MemberStatus.LEFT));
    }

    @Test
    void anAgentListsItsServicesAndLeavesThoseOfOtherMachinesBehind() throws Exception {
        start("agent --consul 0 --dns 0 --zone a --service db=127.0.0.1:5432 --no-probe");
        await(() -> caller.select("db").instances().size() == 1);

        gossip.terminate();

        assertThat(gossip.awaitEnd()).isZero();
        awaitLeft();
        await(() -> caller.catalog().all("db").stream().anyMatch(entry -> !entry.isRegistered()));
        assertThat(folder.resolve("log"))
                .content()
                .contains("INFO gossip: The bridge serves consul at 127.0.0.1:")
                .doesNotContain("SLF4J", "Exception");
    }

    @Test
    void anAgentLinksItsSiteToAnother() throws Exception {
        int metricsPort = freePort();
        Path key = Files.writeString(folder.resolve("key"), "B".repeat(42) + "A=");
        start(
                "agent --prometheus "
                        + metricsPort
                        + " --service db=5432 --no-probe --site eu --site-listen "
                        + port
                        + " --link us --export db",
                "--link-key-file",
                key.toString());
        Map<String, String> link =
                Map.of("site", "eu", "key-file", key.toString(), "url", "http://127.0.0.1:" + port, "import", "db");

        try (TestCluster other = new TestCluster(KEY)) {
            RunningNode us = other.start("cart", "");
            LinkNode links = LinkNode.start(us, SiteSettings.parse(Map.of("name", "us"), List.of(link)));
            try (links) {
                await(() -> us.select("db--eu").instances().size() == 1);
            }
        }
        await(() -> caller.select("db").instances().size() == 1);
        assertThat(caller.select("db").instances().get(0).canBeProbed()).isFalse();
        await(() -> gossip.output().contains("serves prometheus"));
        try (InputStream metrics = URI.create("http://127.0.0.1:" + metricsPort + "/metrics")
                .toURL()
                .openStream()) {
            assertThat(metrics)
                    .asString(StandardCharsets.UTF_8)
                    .contains("gossip_bridge_http_denied_total{", "gossip_site_state{")
                    .containsPattern("gossip_links_requests_answered_total\\{.*} [1-9]");
        }
    }

    @Test
    void anAgentDrainsTheServiceOfItsMachineAndASecondSignalEndsTheDrain() throws Exception {
        try (ServerSocket server = listen(0)) {
            start("agent --drain 1000 --zone z --service orders="
                    + server.getLocalPort()
                    + " --tag a,b --tag c --metadata k=v");
            assertThat(awaitStatus(InstanceStatus.UP).metadata())
                    .isEqualTo(Map.of("tag.0", "a,b", "tag.1", "c", "k", "v", "zone", "z"));

            gossip.terminate();
            awaitStatus(InstanceStatus.DRAINING);
            assertThat(gossip.isAlive()).isTrue();

            gossip.terminate();
            assertThat(gossip.awaitEnd()).isZero();
            awaitLeft();
            assertThat(caller.catalog().all("orders")).isEmpty();
        }
    }
}
