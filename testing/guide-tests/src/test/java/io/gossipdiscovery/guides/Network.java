package io.gossipdiscovery.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.gossipdiscovery.network.Namespace;
import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/**
 * Machines on one switch, or in two regions. They share a working directory, so a file that the reader would copy is
 * already everywhere. The directory also has a transcript of all commands and their output.
 */
final class Network implements AutoCloseable {
    static final Path GOSSIP_JAR =
            Path.of("../../extensions/cli/target/gossip.jar").toAbsolutePath();

    private static final Duration LIMIT = Duration.ofSeconds(Long.getLong("guides.limit-seconds", 180));

    /** Makes JVMs start faster, and lets them see changes of the file "hosts" at once. */
    private static final String JVM_OPTIONS =
            "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms64m -Xmx256m -Dsun.net.inetaddr.ttl=0 -Djdk.net.hosts.file=hosts";

    /** The start of the addresses in the second region, see {@link #addRegion}. */
    private static final String SECOND_REGION = "10.2.";

    private final Namespace hub = Namespace.open();
    private final Map<String, Machine> machines = new HashMap<>();
    private final Path directory;
    private ChildProcess wire;

    Network(String name) {
        try {
            Path parent = Files.createDirectories(Path.of("target/networks").toAbsolutePath());
            directory = Files.createTempDirectory(parent, name + "-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ip(hub, "link add name switch up type bridge");
        install("java", "'%s' '-Duser.home=%s' %s".formatted(ChildProcess.java(), directory, JVM_OPTIONS));
        install("gossip", "java -jar '%s'".formatted(GOSSIP_JAR));
        write("hosts", "127.0.0.1 localhost\n");
    }

    /** Skips the tests, with a warning, unless namespaces and these programs are available. */
    static void assumeAvailable(String... programs) {
        Stream.concat(Stream.of("bash", "setsid", "openssl", "curl", "jq"), Stream.of(programs))
                .filter(program -> ChildProcess.find(program).isEmpty())
                .map(program -> program + " is not installed")
                .findFirst()
                .or(Namespace::missing)
                .ifPresent(reason -> {
                    System.err.println("*** SKIPPED: " + reason);
                    abort(reason);
                });
    }

    /** Repeats an assertion until it holds. */
    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .dontCatchUncaughtExceptions()
                .untilAsserted(assertion);
    }

    /** Returns the machine with an address in 10.0.0.0/8, and creates it if necessary. */
    Machine machine(String address) {
        return machines.computeIfAbsent(address, this::connect);
    }

    /** Adds a switch for the machines in 10.2.0.0/16, behind a wire that has the given round-trip time. */
    void addRegion(Duration roundTrip) {
        ip(
                hub,
                "link add name far-switch up type bridge",
                "tuntap add dev near mode tap",
                "tuntap add dev far mode tap",
                "link set near master switch up",
                "link set far master far-switch up");
        String script = "dpipe vde_plug tap://near = wirefilter -d %d = vde_plug tap://far";
        wire = ChildProcess.startGuarded(
                hub.inside(bash(script.formatted(roundTrip.toMillis() / 2))), line -> log("wire", line));
    }

    private Machine connect(String address) {
        Namespace namespace = hub.openNeighbor();
        String port = "port" + machines.size();
        ip(
                hub,
                "link add name %s type veth peer name eth0 netns %d".formatted(port, namespace.pid()),
                "link set %s master %s up"
                        .formatted(port, address.startsWith(SECOND_REGION) ? "far-switch" : "switch"));
        ip(namespace, "address add %s/8 dev eth0".formatted(address), "link set eth0 up", "route add default dev eth0");
        return new Machine(this, namespace, address);
    }

    /** Points a host name at an address, for Java and for curl. */
    void resolve(String host, int port, String address) {
        write("hosts", "127.0.0.1 localhost\n%s %s\n".formatted(address, host));
        write(".curlrc", "resolve = %s:%d:%s\n".formatted(host, port, address));
    }

    /** Returns the command that runs a script in the shared directory, with a clean environment. */
    List<String> bash(String script) {
        String path = directory + ":" + System.getenv("PATH") + ":/usr/sbin";
        return List.of(
                "env",
                "--ignore-environment",
                "--chdir=" + directory,
                "HOME=" + directory,
                "PATH=" + path,
                "bash",
                "-e",
                "-o",
                "pipefail",
                "-c",
                script);
    }

    Path directory() {
        return directory;
    }

    Path write(String file, String text, StandardOpenOption... options) {
        try {
            return Files.writeString(directory.resolve(file), text, options);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void log(String address, String text) {
        write("transcript.log", address + " " + text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    private void install(String name, String command) {
        Path script = write(name, "#!/bin/sh\nexec " + command + " \"$@\"\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    private static void ip(Namespace namespace, String... commands) {
        namespace.runOrFail(String.join("\n", commands) + "\n", List.of(ChildProcess.tool("ip"), "-batch", "-"));
    }

    @Override
    public void close() {
        machines.values().forEach(Machine::close);
        if (wire != null) {
            wire.end();
        }
        hub.close();
    }
}
