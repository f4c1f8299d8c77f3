package io.gossipdiscovery.bench.cluster;

import com.sun.management.ThreadMXBean;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.network.RealCluster;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Kills most nodes at once, and measures the work of each survivor until its catalog is empty. The
 * ports of the instances refuse connections.
 */
public final class MassLoss {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int SURVIVORS = 4;
    private static final int VICTIMS = 20;
    private static final int FIRST_INSTANCE_PORT = 20_000;

    /** After this time, all lifelines are open, and the threads of the start have ended. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(15);

    private MassLoss() {}

    public static Benchmark of(int instances) {
        return new OwnJvm(
                instances + " instances are lost", MassLoss.class, List.of("" + instances));
    }

    /** The argument is the number of instances. */
    public static void main(String[] args) {
        int services = Integer.parseInt(args[0]) / VICTIMS;
        THREADS.setThreadContentionMonitoringEnabled(true);
        List<GossipDiscovery> survivors =
                IntStream.range(0, SURVIVORS).mapToObj(ManyNodes::startNode).toList();
        loseInstances(survivors, 5); // loads the classes
        Runnable kill = addVictims(survivors, services);

        List<ThreadInfo> before = threadsOf(survivors);
        long bytes = -sum(before, it -> THREADS.getThreadAllocatedBytes(it.getThreadId()));
        long cpuNanos = -sum(before, it -> THREADS.getThreadCpuTime(it.getThreadId()));
        long startNanos = System.nanoTime();
        kill.run();
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        List<ThreadInfo> after = threadsOf(survivors);
        bytes += sum(after, it -> THREADS.getThreadAllocatedBytes(it.getThreadId()));
        cpuNanos += sum(after, it -> THREADS.getThreadCpuTime(it.getThreadId()));
        long blockedMillis =
                sum(after, MassLoss::loopBlockedMillis) - sum(before, MassLoss::loopBlockedMillis);

        OwnJvm.print("all have left the catalogs after", "%.1f s", seconds);
        OwnJvm.print("a survivor allocates", "%.1f MB", bytes / 1e6 / SURVIVORS);
        OwnJvm.print("its CPU time", "%.2f s", cpuNanos / 1e9 / SURVIVORS);
        OwnJvm.print("its event loop waits for locks", "%.3f s", blockedMillis / 1e3 / SURVIVORS);
        OwnJvm.print(
                "its further threads", "%.1f", (double) (after.size() - before.size()) / SURVIVORS);
    }

    private static void loseInstances(List<GossipDiscovery> survivors, int services) {
        addVictims(survivors, services).run();
    }

    /** Returns the action that kills the new nodes, and waits until their instances have gone. */
    private static Runnable addVictims(List<GossipDiscovery> survivors, int services) {
        List<GossipDiscovery> victims = new ArrayList<>();
        for (int victim = 0; victim < VICTIMS; victim++) {
            GossipDiscovery node = ManyNodes.startNode(SURVIVORS + victim);
            int firstPort = FIRST_INSTANCE_PORT + victim * services;
            node.replace(
                    List.of(),
                    IntStream.range(0, services)
                            .mapToObj(
                                    it ->
                                            Instance.of(
                                                    "service-" + it,
                                                    "id-" + firstPort,
                                                    ManyNodes.HOST,
                                                    firstPort + it))
                            .toList());
            victims.add(node);
        }
        RealCluster.await(
                "all instances are known",
                () ->
                        survivors.stream()
                                .allMatch(it -> it.catalog().all("service-0").size() == VICTIMS),
                () -> "");
        RealCluster.pause(SETTLE_TIME);
        return () -> {
            victims.forEach(it -> new Thread(it::close).start());
            RealCluster.await(
                    "all instances have gone",
                    () -> survivors.stream().allMatch(it -> it.catalog().services().isEmpty()),
                    () -> "");
        };
    }

    /** The name of each thread of a node ends with its port. */
    private static List<ThreadInfo> threadsOf(List<GossipDiscovery> nodes) {
        return Stream.of(THREADS.getThreadInfo(THREADS.getAllThreadIds()))
                .filter(Objects::nonNull)
                .filter(
                        it ->
                                nodes.stream()
                                        .anyMatch(
                                                node ->
                                                        it.getThreadName()
                                                                .endsWith(
                                                                        "-"
                                                                                + node.self()
                                                                                        .address()
                                                                                        .port())))
                .toList();
    }

    private static long loopBlockedMillis(ThreadInfo thread) {
        return thread.getThreadName().matches("gossip-[0-9]+") ? thread.getBlockedTime() : 0;
    }

    private static long sum(List<ThreadInfo> threads, ToLongFunction<ThreadInfo> value) {
        return threads.stream().mapToLong(value).sum();
    }
}
