package io.gossipdiscovery.sample;

import org.awaitility.Awaitility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/**
 * Starts instances of the sample, and waits for what they do. They have names, but no configuration
 * of how they find each other.
 */
final class SampleInstances implements AutoCloseable {
    /** Generous: how long something takes is measured, not asserted. */
    static final Duration LIMIT = Duration.ofSeconds(90);

    private static final int FIRST_PORT = 7946;
    private static final int LAST_PORT = 7955;

    private final List<SampleProcess> all = new ArrayList<>();
    private final boolean haveFaults;

    /**
     * @param haveFaults whether to add {@link Faults} to the instances
     */
    SampleInstances(boolean haveFaults) {
        this.haveFaults = haveFaults;
    }

    /**
     * Starts several instances at once and waits until their web servers listen.
     *
     * @throws IllegalStateException if another program has one of their gossip ports. Without
     *     configuration, the instances would find it and join its cluster
     */
    List<SampleProcess> start(int count) {
        if (all.isEmpty()) {
            requireFreePorts();
        }
        List<SampleProcess> started =
                IntStream.range(0, count).mapToObj(i -> startAtPort(0)).toList();
        started.forEach(this::ready);
        return started;
    }

    private static void requireFreePorts() {
        for (int port = FIRST_PORT; port <= LAST_PORT; port++) {
            try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assert free.isBound();
            } catch (IOException e) {
                throw new IllegalStateException(
                        "TCP port "
                                + port
                                + " is in use, perhaps by another application with"
                                + " gossip-discovery. The instances would join its cluster. Stop"
                                + " that application and start again.",
                        e);
            }
        }
    }

    /** Starts an instance at a web port, 0 for any. Does not wait for it. */
    SampleProcess startAtPort(int webPort) {
        SampleProcess process =
                SampleProcess.start("sample-app-" + (all.size() + 1), webPort, haveFaults);
        all.add(process);
        return process;
    }

    /** Waits until the web server listens. */
    Duration ready(SampleProcess process) {
        return until("the web server of " + process.pid(), () -> process.port() > 0);
    }

    /** Waits until a node lists exactly these instances. */
    Duration lists(SampleProcess process, Set<String> ids) {
        return until(
                process.pid() + " lists " + ids, () -> Set.copyOf(process.instances()).equals(ids));
    }

    /**
     * Waits for a condition. Refused connections and errors are answers like any other: not yet.
     */
    static Duration until(String what, Callable<Boolean> condition) {
        long start = System.nanoTime();
        Awaitility.await(what)
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .ignoreException(UncheckedIOException.class)
                .until(condition);
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** Calls a path several times and returns the ids of the instances that answered. */
    static Set<String> answering(SampleProcess caller, String path, int calls) {
        Set<String> answering = new LinkedHashSet<>();
        for (int i = 0; i < calls; i++) {
            answering.add(caller.get(path).read("$.instanceId"));
        }
        return answering;
    }

    @Override
    public void close() {
        all.forEach(SampleProcess::close);
    }
}
