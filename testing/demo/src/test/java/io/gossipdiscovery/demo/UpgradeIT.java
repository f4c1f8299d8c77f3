package io.gossipdiscovery.demo;

import static io.gossipdiscovery.processes.Ports.freePort;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.processes.Build;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs the last release beside today's code, in a cluster with a key. {@code .ci/run upgrade} builds that release. Today's
 * applications are the released classes of the sample on today's libraries.
 */
@Tag("upgrade")
class UpgradeIT {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path RELEASED = ROOT.resolve("target/released");
    private static final String COMMAND_LINE = "extensions/cli/target/gossip.jar";

    private record Release(String version, Path sample, Path commandLine) {}

    private final String cluster = "test-" + UUID.randomUUID();
    private final List<Integer> seedPorts = List.of(freePort(), freePort());
    private final String seeds = seedPorts.stream().map(it -> "127.0.0.1:" + it).collect(Collectors.joining(","));
    private final List<SampleProcess> started = new ArrayList<>();
    private final List<SampleProcess> orders = new ArrayList<>();
    private final List<SampleProcess> callers = new ArrayList<>();

    private final Path key;
    private final Release released;
    private final Release today;

    UpgradeIT(@TempDir Path folder) throws IOException {
        key = Files.writeString(
                folder.resolve("cluster.key"), Base64.getEncoder().encodeToString(new SecureRandom().generateSeed(32)));
        Path sample = RELEASED.resolve("sample-app/target/sample-app.jar");
        released = new Release("0.3.0", sample, RELEASED.resolve(COMMAND_LINE));
        today = new Release(
                Build.property("project.version"), withClassesOf(sample, folder), ROOT.resolve(COMMAND_LINE));
    }

    @AfterEach
    void killAll() {
        started.forEach(SampleProcess::kill);
    }

    @Test
    void aClusterRollsForwardAndBackWithoutAFailedCall() {
        seedPorts.forEach(port -> orders.add(startOrders(released, port)));
        SampleProcess oldClient = startCaller(released, "--gossip.discovery.mode=client");
        SampleProcess newClient = startCaller(today, "--gossip.discovery.mode=client");

        assertNoCallFails(
                oldClient,
                () -> assertNoCallFails(newClient, () -> {
                    roll(released, today);
                    roll(today, released);
                }));
    }

    /** The seeds are replaced one by one, while a member of the earlier version calls them. Then its successor takes over. */
    private void roll(Release from, Release to) {
        SampleProcess shop = startCaller(from, "--gossip.discovery.bind.port=0");
        assertNoCallFails(shop, () -> {
            for (int port : seedPorts) {
                stop(orders.remove(0));
                orders.add(startOrders(to, port));
                callers.forEach(this::awaitAllOrders);
                List.of(released, today).forEach(this::assertCommandLineWorks);
            }
        });
        stop(shop);
    }

    private void assertCommandLineWorks(Release release) {
        String[] names = orders.stream().map(SampleProcess::name).toArray(String[]::new);
        assertThat(ask(release, "wait", "orders", "--instances", "2")).contains("3 of 3 nodes");
        assertThat(ask(release, "members")).contains(names);
        assertThat(ask(release, "services")).contains("orders", "shop");
        assertThat(ask(release, "explain", "orders")).contains(names);
        ask(release, "reach");
        // This command exits with 1 if the members differ.
        assertThat(run(release, "settings").output()).contains(released.version, today.version);
    }

    private String ask(Release release, String... command) {
        ChildProcess.Result result = run(release, command);
        assertThat(result.exitCode())
                .as("%s %s: %s", release.version, command[0], result)
                .isZero();
        return result.output();
    }

    private ChildProcess.Result run(Release release, String... command) {
        List<String> arguments = new ArrayList<>(List.of("-jar", release.commandLine.toString()));
        arguments.addAll(List.of(command));
        arguments.addAll(List.of("--cluster", cluster, "--seed", seeds, "--key-file", key.toString()));
        return ChildProcess.run("", ChildProcess.jvm(arguments));
    }

    private static void assertNoCallFails(SampleProcess caller, Runnable event) {
        try (Traffic traffic = new Traffic(caller)) {
            traffic.start();
            Traffic.Count count = traffic.countDuring(event, 1);
            System.out.printf("%s: %d of %d calls failed%n", caller.name(), count.failed(), count.calls());
            assertThat(count.failed()).as("failed calls of %s", caller.name()).isZero();
        }
    }

    private SampleProcess startOrders(Release release, int port) {
        return start(release, "orders", "--gossip.discovery.bind.port=" + port);
    }

    private SampleProcess startCaller(Release release, String setting) {
        SampleProcess caller = start(release, "shop", setting);
        callers.add(caller);
        awaitAllOrders(caller);
        return caller;
    }

    private SampleProcess start(Release release, String profile, String setting) {
        String name = "%s-%s-%d".formatted(profile, release.version, started.size());
        SampleProcess process = new SampleProcess(
                release.sample,
                profile,
                name,
                List.of(),
                List.of(
                        setting,
                        "--gossip.discovery.cluster=" + cluster,
                        "--gossip.discovery.seeds=" + seeds,
                        "--gossip.discovery.security.key-file=" + key,
                        SampleIT.CONNECT_TIMEOUT,
                        SampleIT.READ_TIMEOUT));
        started.add(process);
        return process;
    }

    private void stop(SampleProcess process) {
        callers.remove(process);
        process.stop();
        process.awaitEnd();
    }

    private void awaitAllOrders(SampleProcess caller) {
        List<String> urls = orders.stream().map(SampleProcess::url).toList();
        SampleSystem.await(caller.name() + " lists " + urls)
                .untilAsserted(
                        () -> assertThat(caller.get("/instances").valueStream().map(JsonNode::asString))
                                .containsExactlyInAnyOrderElementsOf(urls));
    }

    /** Returns a copy of today's sample in which the classes and properties are those of another build. */
    private static Path withClassesOf(Path other, Path folder) throws IOException {
        Path jar = Files.copy(SampleProcess.JAR, folder.resolve("sample-app.jar"));
        try (FileSystem from = FileSystems.newFileSystem(other);
                FileSystem to = FileSystems.newFileSystem(jar)) {
            for (Path file : classesIn(to)) {
                Files.delete(file);
            }
            for (Path file : classesIn(from)) {
                Path target = to.getPath(file.toString());
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
        return jar;
    }

    private static List<Path> classesIn(FileSystem jar) throws IOException {
        try (Stream<Path> files = Files.walk(jar.getPath("BOOT-INF/classes"))) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
