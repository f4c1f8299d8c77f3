package io.gossipdiscovery.network;

import io.gossipdiscovery.processes.ChildProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Linux network namespace that has only a loopback device.
 *
 * <p>A process keeps the namespace open. It ends with the test, because it waits for the end of its
 * input. The kernel then removes the namespace, so nothing is left over. Users other than root also
 * need a user namespace, in which they are root.
 */
public final class Namespace implements AutoCloseable {
    /** The usual value of Ethernet. Loopback would use 64 KiB. */
    private static final int MTU_BYTES = 1500;

    private static final String READY = "ready";

    /** Uses every kind of rule that {@link Faults} needs, to check that this kernel has them. */
    private static final String EXAMPLE_RULES = """
            table ip example {
              chain input {
                type filter hook input priority 0; policy accept;
                ip daddr 127.0.1.1 udp dport 7946 counter drop
                ip daddr 127.0.1.1 tcp flags & (syn | ack) == syn reject with tcp reset
                numgen random mod 100 < 20 drop
              }
            }
            delete table ip example
            """;

    private final ChildProcess keeper;
    private final boolean hasUserNamespace;

    private Namespace(ChildProcess keeper, boolean hasUserNamespace) {
        this.keeper = keeper;
        this.hasUserNamespace = hasUserNamespace;
    }

    /**
     * Returns what this machine lacks to create namespaces and faults, as an error message. Returns
     * nothing if it lacks nothing.
     */
    public static Optional<String> missing() {
        List<String> tools = Stream.of("unshare", "nsenter", "ip", "nft")
                .filter(tool -> ChildProcess.find(tool).isEmpty())
                .toList();
        if (!tools.isEmpty()) {
            return Optional.of(
                    String.join(", ", tools) + " not installed (Debian packages: util-linux, iproute2, nftables)");
        }
        try (Namespace namespace = open()) {
            namespace.runOrFail(EXAMPLE_RULES, List.of(ChildProcess.tool("nft"), "-f", "-"));
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Creates a namespace.
     *
     * @throws IllegalStateException if this machine does not allow it
     */
    public static Namespace open() {
        List<String> errors = new ArrayList<>();
        for (boolean hasUserNamespace : new boolean[] {false, true}) {
            List<String> command = new ArrayList<>(List.of(ChildProcess.tool("unshare"), "--net"));
            if (hasUserNamespace) {
                command.addAll(List.of("--user", "--map-root-user"));
            }
            command.addAll(List.of("sh", "-c", "echo " + READY + "; exec cat >/dev/null"));
            try {
                return new Namespace(ChildProcess.startAndAwait(command, READY), hasUserNamespace).startLoopback();
            } catch (IllegalStateException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
        throw new IllegalStateException("Cannot create a network namespace: " + errors);
    }

    /** Creates a namespace that this one can connect to with a pair of virtual devices. */
    public Namespace openNeighbor() {
        List<String> command =
                List.of(ChildProcess.tool("unshare"), "--net", "sh", "-c", "echo " + READY + "; exec cat >/dev/null");
        return new Namespace(ChildProcess.startAndAwait(inside(command), READY), hasUserNamespace).startLoopback();
    }

    /** Returns the process id by which the command {@code ip} knows this namespace. */
    public long pid() {
        return keeper.pid();
    }

    private Namespace startLoopback() {
        String mtu = Integer.toString(MTU_BYTES);
        runOrFail("", List.of(ChildProcess.tool("ip"), "link", "set", "lo", "mtu", mtu, "up"));
        return this;
    }

    /** Returns the command that runs another one in this namespace, with the same process id. */
    public List<String> inside(List<String> command) {
        List<String> all = new ArrayList<>(List.of(ChildProcess.tool("nsenter"), "--net"));
        all.addAll(List.of("--target", Long.toString(keeper.pid())));
        if (hasUserNamespace) {
            all.addAll(List.of("--user", "--preserve-credentials"));
        }
        all.add("--");
        all.addAll(command);
        return all;
    }

    /** Runs a command in this namespace, and returns its output. */
    public String runOrFail(String input, List<String> command) {
        return ChildProcess.runOrFail(input, inside(command));
    }

    /** Returns the traffic on loopback since the namespace was created. */
    public Traffic traffic() {
        return received("lo");
    }

    /** Returns what a device has received. Only loopback leaves out the headers of Ethernet. */
    public Traffic received(String device) {
        try {
            // The line of a device begins with "name: bytes packets"
            for (String line : Files.readAllLines(Path.of("/proc/" + keeper.pid() + "/net/dev"))) {
                if (line.strip().startsWith(device + ":")) {
                    String[] numbers = line.strip().split("[: ]+");
                    return new Traffic(Long.parseLong(numbers[1]), Long.parseLong(numbers[2]));
                }
            }
            throw new IllegalStateException("The namespace has no device " + device);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Traffic of a network.
     *
     * @param bytes with the headers of IP, UDP and TCP, but without those of Ethernet
     */
    public record Traffic(long bytes, long packets) {
        private static final int ETHERNET_HEADER_BYTES = 14;

        public Traffic since(Traffic earlier) {
            return new Traffic(bytes - earlier.bytes, packets - earlier.packets);
        }

        public long bytesWithEthernetHeaders() {
            return bytes + packets * ETHERNET_HEADER_BYTES;
        }
    }

    @Override
    public void close() {
        keeper.kill();
    }
}
