package io.gossipdiscovery.cli.internal.command;

import static io.gossipdiscovery.cli.internal.command.TestCluster.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bridge.internal.LinkNode;
import io.gossipdiscovery.bridge.internal.link.SiteSettings;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.MemberStatus;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs {@code gossip agent} and {@code gossip run} as processes, and sends them signals. */
@Tag("linux")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no POSIX signals")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class NodeCommandsIT {
    private static final String KEY = "A".repeat(43) + "=";

    /** Runs until a signal ends it. A shell runs its traps between two commands. */
    private static final String LOOP = "echo started; while :; do sleep 0.05; done";

    private final TestCluster cluster = new TestCluster(KEY);
    private final GossipDiscovery caller = cluster.start("shop", "");
    private final int port = freePort();

    @TempDir private Path folder;
    private Process gossip;
    private BufferedReader output;

    @AfterEach
    void stop() {
        gossip.descendants().forEach(ProcessHandle::destroyForcibly);
        gossip.destroyForcibly();
        cluster.close();
    }

    private static int freePort() {
        try (ServerSocket socket = listen(0)) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    }

    private void start(String options, String... lastArguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-jar", "target/gossip.jar"));
        command.addAll(List.of(cluster.withSeed((options + " --bind-port 0").split(" "))));
        command.addAll(List.of(lastArguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(folder.resolve("log").toFile());
        builder.environment()
                .putAll(Map.of(Gossip.KEY_VARIABLE, KEY, "COPY", KEY, "OTHER", "kept"));
        // The JVM would print these options to the log.
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        gossip = builder.start();
        output = gossip.inputReader();
    }

    /** Runs a script, and waits until it has printed its first line. */
    private void run(String options, String script) throws IOException {
        start("run --service orders --port " + port + " " + options, "--", "sh", "-c", script);
        assertThat(output.readLine()).isEqualTo("started");
    }

    private void signal(String name) throws Exception {
        new ProcessBuilder("sh", "-c", "kill -s " + name + " " + gossip.pid()).start().waitFor();
    }

    private Instance awaitStatus(InstanceStatus status) {
        await(
                () ->
                        caller.catalog().all("orders").stream()
                                .anyMatch(it -> it.instance().status() == status));
        return caller.catalog().all("orders").get(0).instance();
    }

    private void awaitLeft() {
        await(() -> caller.members().stream().anyMatch(it -> it.status() == MemberStatus.LEFT));
    }

    @Test
    void anAgentListsItsServicesAndLeavesThemBehind() throws Exception {
        start("agent --consul 0 --dns 0 --zone a --service db=5432 --no-probe d*");
        await(() -> caller.route("db").instances().size() == 1);

        signal("TERM");

        assertThat(gossip.waitFor()).isZero();
        awaitLeft();
        await(() -> caller.catalog().all("db").stream().anyMatch(CatalogEntry::isOrphan));
        assertThat(folder.resolve("log"))
                .content()
                .contains("INFO gossip: The bridge serves consul at 127.0.0.1:")
                .doesNotContain("SLF4J", "Exception");
    }

    @Test
    void anAgentLinksItsSiteToAnother() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "B".repeat(42) + "A=");
        start(
                "agent --service db=5432 --no-probe db --site eu --site-listen "
                        + port
                        + " --link us --export db",
                "--link-key-file",
                key.toString());
        Map<String, String> link =
                Map.of(
                        "site",
                        "eu",
                        "key-file",
                        key.toString(),
                        "url",
                        "http://127.0.0.1:" + port,
                        "import",
                        "db");

        try (TestCluster other = new TestCluster(KEY)) {
            GossipDiscovery us = other.start("cart", "");
            LinkNode links =
                    LinkNode.start(us, SiteSettings.parse(Map.of("name", "us"), List.of(link)));
            try (links) {
                await(() -> us.route("db--eu").instances().size() == 1);
            }
        }
        await(() -> caller.route("db").instances().size() == 1);
        assertThat(caller.route("db").instances().get(0).metadata());
    }

    @Test
    void theProgramGetsItsArgumentsAndItsInputButNotTheKey() throws Exception {
        String file = "@" + Files.writeString(folder.resolve("file"), "expanded");
        List<String> arguments =
                List.of(file, "@@x", "@", "--help", "--", "", "\"a b\"", "${env:HOME}");
        List<String> program =
                new ArrayList<>(
                        List.of("--", "sh", "-c", "printf '%s\\n' \"$@\"; cat; env; exit 7", "sh"));
        program.addAll(arguments);
        start("run --service orders --port " + port, program.toArray(String[]::new));
        gossip.outputWriter().append("input\n").close();

        List<String> lines = output.lines().toList();

        assertThat(gossip.waitFor()).isEqualTo(7);
        assertThat(lines)
                .startsWith(arguments.toArray(String[]::new))
                .contains("input", "OTHER=kept")
                .noneMatch(line -> line.contains(KEY));
        assertThat(folder.resolve("log")).isEmptyFile();
    }

    @Test
    @SuppressWarnings("try") // the test listens in place of the script
    void theProgramKeepsRunningWhileItDrainsAndASecondSignalEndsTheDrain() throws Exception {
        run(
                "--drain 1000 --tag a,b --tag c --metadata k=v --version 2 --zone z",
                "trap 'echo USR1' USR1; trap 'echo TERM; exit 3' TERM; " + LOOP);
        Instance instance = awaitStatus(InstanceStatus.STARTING);
        assertThat(instance.metadata())
                .isEqualTo(Map.of("tag.0", "a,b", "tag.1", "c", "k", "v", "zone", "z"));
        assertThat(instance.version()).isEqualTo("2");
        try (ServerSocket server = listen(port)) {
            awaitStatus(InstanceStatus.UP);

            signal("TERM");
            awaitStatus(InstanceStatus.DRAINING);
            signal("USR1");
            assertThat(output.readLine()).isEqualTo("USR1");

            signal("TERM");
            assertThat(output.readLine()).isEqualTo("TERM");
        }
        assertThat(gossip.waitFor()).isEqualTo(3);
        awaitLeft();
        assertThat(caller.catalog().all("orders")).isEmpty();
    }

    @Test
    void theSignalsThatServersUseArePassedOn() throws Exception {
        run("--drain 0", "for s in WINCH ALRM URG CONT; do trap \"echo $s\" $s; done; " + LOOP);

        for (String name : List.of("WINCH", "ALRM", "URG", "CONT")) {
            signal(name);
            assertThat(output.readLine()).isEqualTo(name);
        }
    }

    @Test
    void whatAShellLeavesBehindIsStoppedToo() throws Exception {
        run("--drain 0", "(trap 'echo inner; exit' TERM; " + LOOP + "); echo never");

        signal("TERM");

        assertThat(output.readLine()).isEqualTo("inner");
        assertThat(gossip.waitFor()).isEqualTo(128 + 15);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Only Linux has /proc")
    void theProgramStartsWithNoBlockedSignal() throws Exception {
        assumeTrue(new ProcessBuilder("env", "--default-signal", "true").start().waitFor() == 0);

        start("run --service orders --port " + port, "--", "grep", "SigBlk", "/proc/self/status");

        assertThat(output.readLine()).matches("SigBlk:\\s+0+");
    }

    @Test
    void whatAProgramLeavesBehindAfterItsOwnEndIsStopped() throws Exception {
        // A signal makes `gossip run` look at the processes. The second one is passed on after
        // that.
        String worker = "(trap 'echo worker; exit' TERM; " + LOOP + ") &";
        run(
                "--drain 0",
                "trap 'echo first' USR1; trap 'exit 9' USR2; "
                        + worker
                        + " while :; do wait; done");
        signal("USR1");
        assertThat(output.readLine()).isEqualTo("first");

        signal("USR2");

        assertThat(output.readLine()).isEqualTo("worker");
        assertThat(gossip.waitFor()).isEqualTo(9);
    }

    @Test
    void aProgramThatIgnoresTheSignalIsKilledOnRequest() throws Exception {
        run("--kill-after 0.1", "trap '' TERM; trap 'echo USR2' USR2; " + LOOP);
        signal("USR2");
        assertThat(output.readLine()).isEqualTo("USR2");

        signal("TERM");

        assertThat(gossip.waitFor()).isEqualTo(128 + 9);
    }

    @ParameterizedTest
    @CsvSource({"./missing, 127", "./pom.xml, 126"})
    void aProgramThatCannotStartHasTheExitCodeOfAShell(String program, int code) throws Exception {
        start("run --service orders --port " + port, "--", program);

        assertThat(gossip.waitFor()).isEqualTo(code);
        assertThat(folder.resolve("log")).content().contains(program);
    }
}
