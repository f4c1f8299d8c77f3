package io.gossipdiscovery.bench.cluster;

import com.sun.management.ThreadMXBean;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.network.RealCluster;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures what each of many real, encrypted nodes allocates while it is idle, and for a change.
 */
public final class NodeAllocation {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** This many nodes run the same services. */
    private static final int REPLICAS = 10;

    /** After this time, all lifelines are open and probes have their usual rate. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(30);

    private static final int CHANGES = 10;

    /** All copies of a rumor have been sent within this time. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private NodeAllocation() {}

    public static Benchmark of(int nodes, int instances) {
        return new OwnJvm(
                nodes + " nodes with " + instances + " each",
                NodeAllocation.class,
                List.of("" + nodes, "" + instances));
    }

    /** The arguments are the number of nodes, and the number of instances on each. */
    public static void main(String[] args) {
        int count = Integer.parseInt(args[0]);
        int instances = Integer.parseInt(args[1]);
        List<GossipDiscovery> nodes =
                IntStream.range(0, count).mapToObj(it -> start(it, instances)).toList();
        RealCluster.await(
                "all nodes know each other",
                () -> nodes.stream().allMatch(it -> it.members().size() == count),
                () -> "");
        RealCluster.pause(SETTLE_TIME);

        double idle = kilobytesPerPause(round -> {}) / count;
        double changing =
                kilobytesPerPause(
                                round ->
                                        nodes.get(round)
                                                .register(
                                                        instance(round, 0)
                                                                .withMetadata(
                                                                        Map.of("value", "new"))))
                        / count;
        OwnJvm.print("an idle second", "%.1f kB", idle / PAUSE.toSeconds());
        OwnJvm.print("one change", "%.1f kB", changing - idle);
    }

    private static GossipDiscovery start(int number, int instances) {
        GossipDiscovery node = ManyNodes.startNode(number);
        IntStream.range(0, instances).forEach(it -> node.register(instance(number, it)));
        RealCluster.pause(Duration.ofMillis(30));
        return node;
    }

    private static Instance instance(int node, int number) {
        return Instance.of(
                "service-" + node / REPLICAS + "-" + number,
                "id-" + node,
                ManyNodes.HOST,
                8000 + number);
    }

    private static double kilobytesPerPause(IntConsumer action) {
        Map<Long, Long> before = allocatedByThread();
        for (int round = 0; round < CHANGES; round++) {
            action.accept(round);
            RealCluster.pause(PAUSE);
        }
        return allocatedByThread().entrySet().stream()
                        .mapToLong(
                                it ->
                                        Math.max(
                                                0,
                                                it.getValue()
                                                        - before.getOrDefault(it.getKey(), 0L)))
                        .sum()
                / 1e3
                / CHANGES;
    }

    private static Map<Long, Long> allocatedByThread() {
        return Arrays.stream(THREADS.getAllThreadIds())
                .boxed()
                .collect(Collectors.toMap(it -> it, THREADS::getThreadAllocatedBytes));
    }
}
