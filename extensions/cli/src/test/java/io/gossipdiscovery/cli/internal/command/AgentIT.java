package io.gossipdiscovery.cli.internal.command;

import static io.gossipdiscovery.cli.internal.command.TestCluster.await;
import static io.gossipdiscovery.processes.Ports.freePort;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpServer;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Runs {@code gossip agent} as a process, and sends it signals. */
@Tag("linux")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX signals")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class AgentIT {
    private static final String KEY = "A".repeat(43) + "=";

    private final TestCluster cluster = new TestCluster(KEY);
    private final Node caller = cluster.start("shop", "");
    private final List<ChildProcess> agents = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        agents.forEach(ChildProcess::close);
        cluster.close();
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());
    }

    private ChildProcess start(String options) {
        return start(options, 0);
    }

    private ChildProcess start(String options, int gossipPort) {
        List<String> command = new ArrayList<>();
        command.addAll(List.of("-jar", "target/gossip.jar"));
        command.addAll(List.of(cluster.withSeed((options + " --bind-port " + gossipPort).split(" "))));
        ProcessBuilder builder = ChildProcess.jvm(command);
        builder.environment().put(Gossip.KEY_VARIABLE, KEY);
        // The JVM would print these options to the log.
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        ChildProcess agent = ChildProcess.start(builder, folder.resolve("log" + agents.size()));
        agents.add(agent);
        return agent;
    }

    private Instance awaitStatus(InstanceStatus status) {
        await(() -> caller.catalog().all("orders").stream()
                .anyMatch(it -> it.instance().status() == status));
        return caller.catalog().all("orders").get(0).instance();
    }

    private void awaitLeft() {
        await(() -> caller.members().stream().anyMatch(it -> it.status() == MemberStatus.LEFT));
    }

    /** Waits until the log of an agent names the address after these words, and returns the port. */
    private static int port(ChildProcess agent, String words) {
        Pattern line = Pattern.compile(words + " 127.0.0.1:(\\d+)\\s");
        await(() -> line.matcher(agent.output()).find());
        return Integer.parseInt(
                line.matcher(agent.output()).results().findFirst().orElseThrow().group(1));
    }

    /** Returns the body of the first successful answer, because a bridge answers 503 until it is ready. */
    private static String get(int port, String path) {
        URI uri = URI.create("http://127.0.0.1:" + port + path);
        return Awaitility.await()
                .atMost(Duration.ofSeconds(40))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> {
                            try (InputStream body = uri.toURL().openStream()) {
                                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
                            }
                        },
                        any -> true);
    }

    private List<CatalogEntry> called(String service) {
        return caller.select(service).entries();
    }

    @ParameterizedTest(name = "at the same port: {0}")
    @ValueSource(booleans = {true, false})
    void aProgramKeepsItsCallsWhileItsAgentCrashesAndStartsAgain(boolean isSamePort) throws Exception {
        try (ServerSocket program = listen()) {
            String options = "agent --service orders=" + program.getLocalPort();
            ChildProcess crashing = start(options);
            int gossipPort = port(crashing, "Node");
            awaitStatus(InstanceStatus.UP);
            NodeId crashed = called("orders").get(0).node();
            List<List<CatalogEntry>> lists = new CopyOnWriteArrayList<>();
            caller.watch(catalog -> lists.add(catalog.select("orders").entries()));

            crashing.kill();
            await(() -> caller.members().stream().anyMatch(it -> it.status() == MemberStatus.DEAD));

            start(options, isSamePort ? gossipPort : freePort());
            await(() -> called("orders").stream().anyMatch(it -> !it.node().equals(crashed)));

            assertThat(caller.catalog().all("orders")).singleElement().matches(it -> it.state() == InstanceState.UP);
            // The watcher runs on another thread.
            await(() -> lists.stream()
                    .flatMap(List::stream)
                    .anyMatch(it -> !it.node().equals(crashed)));
            assertThat(lists).allMatch(it -> it.size() == 1);
        }
    }

    @Test
    void aServiceOfAnotherMachineIsListedByEachAgentAndEndsWithTheLastOne() throws Exception {
        String service = " --service db=127.0.0.1:5432 --no-probe";
        ChildProcess first = start("agent" + service);
        await(() -> called("db").size() == 1);
        ChildProcess second = start("agent --consul 0 --dns 0" + service);
        await(() -> called("db").size() == 2);

        // The bridge lists each address once.
        assertThat(JsonParser.parseString(get(port(second, "consul at"), "/v1/health/service/db?passing"))
                        .getAsJsonArray())
                .hasSize(1);
        SimpleResolver dns = new SimpleResolver(new InetSocketAddress("127.0.0.1", port(second, "dns at")));
        Record question = Record.newRecord(Name.fromString("db.service.consul."), Type.SRV, DClass.IN);
        assertThat(dns.send(Message.newQuery(question)).getSection(Section.ANSWER))
                .hasSize(1);

        first.terminate();
        assertThat(first.awaitEnd()).isZero();
        awaitLeft();
        assertThat(called("db")).singleElement().matches(it -> it.state() == InstanceState.UP);

        second.terminate();
        assertThat(second.awaitEnd()).isZero();
        await(() -> caller.catalog().all("db").isEmpty());
        assertThat(second.output())
                .contains("INFO gossip: The bridge serves consul at 127.0.0.1:")
                .doesNotContain("SLF4J", "Exception");
        assertThat(cluster.run("services").out()).contains("db has no instance");
    }

    @Test
    void aProgramIsAScrapeTargetOnlyIfItHasAManagementPort() {
        ChildProcess agent = start(
                "agent --prometheus 0 --service db=5432 --no-probe --service old=80 --no-probe --metadata management.port=81");
        int port = port(agent, "prometheus at");

        assertThat(get(port, "/prometheus")).contains("127.0.0.1:81").doesNotContain("\"db\"");
        assertThat(get(port, "/metrics")).contains("gossip_bridge_http_denied_total{");
        await(() -> called("db").size() == 1);
        assertThat(called("db").get(0).instance().canBeProbed()).isFalse();
    }

    @Test
    void anUnhealthyProgramGetsNoCallsAndDoesNotDrain() throws Exception {
        AtomicInteger answer = new AtomicInteger(503);
        HttpServer program = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        program.createContext("/", exchange -> {
            exchange.sendResponseHeaders(answer.get(), -1);
            exchange.close();
        });
        program.start();
        try {
            ChildProcess agent = start("agent --drain 1000 --service orders="
                    + program.getAddress().getPort() + " --health /");
            awaitStatus(InstanceStatus.DOWN);
            answer.set(204);
            awaitStatus(InstanceStatus.UP);
            answer.set(503);
            awaitStatus(InstanceStatus.DOWN);
            assertThat(called("orders")).isEmpty();

            agent.terminate();

            assertThat(agent.awaitEnd()).isZero();
            assertThat(agent.output()).contains("/ answers 503").doesNotContain("drains");
            await(() -> caller.catalog().all("orders").isEmpty());
        } finally {
            program.stop(0);
        }
    }

    @Test
    void anAgentDrainsTheServiceOfItsMachineAndASecondSignalEndsTheDrain() throws Exception {
        try (ServerSocket server = listen()) {
            ChildProcess gossip = start("agent --drain 1000 --zone z --service orders="
                    + server.getLocalPort()
                    + " --tag a,b --tag c --metadata k=v");
            assertThat(awaitStatus(InstanceStatus.UP).metadata())
                    .isEqualTo(Map.of("tag.0", "a,b", "tag.1", "c", "k", "v", "zone", "z", "management.port", "-1"));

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
