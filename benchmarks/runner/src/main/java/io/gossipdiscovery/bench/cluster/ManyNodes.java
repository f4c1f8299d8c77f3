package io.gossipdiscovery.bench.cluster;

import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.network.RealCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A process with many nodes of a {@link LargeCluster}. Reads one command per line, and answers each
 * with a number. Ends at the end of its input.
 *
 * <pre>
 * start FIRST COUNT N starts nodes of a cluster of N, one after the other, each with one instance
 * register ID         registers another instance on the last node; answers when it began
 * await INSTANCES     waits until each node would call exactly so many; answers since when
 * catalog             answers the number of instances in the smallest catalog
 * counter NAME        answers the sum of a counter over all nodes
 * heap                answers the bytes in use after a garbage collection
 * </pre>
 */
final class ManyNodes {
    static final String KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
    private static final String SERVICE = "app";
    static final String HOST = "127.0.0.1";
    static final int SEED_PORT = 10_000;

    /**
     * Pause between two starts. Without it, the nodes leave no CPU for the compiler of a new JVM.
     */
    private static final Duration START_PAUSE = Duration.ofMillis(10);

    /**
     * While more nodes start on two cores, they wait for the CPU for longer than the default {@code
     * probe.timeout}. They then suspect each other, which costs still more CPU.
     */
    private static final int MAX_NODES_WITH_DEFAULT_TIMES = 250;

    private final List<GossipDiscovery> nodes = new ArrayList<>();
    private final List<InstanceCount> counts = new ArrayList<>();

    public static void main(String[] args) throws IOException {
        ManyNodes process = new ManyNodes();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        in.lines().forEach(line -> System.out.println(process.run(line.split(" "))));
    }

    private long run(String[] command) {
        return switch (command[0]) {
            case "start" ->
                start(Integer.parseInt(command[1]), Integer.parseInt(command[2]), Integer.parseInt(command[3]));
            case "register" -> register(command[1]);
            case "await" -> await(Integer.parseInt(command[1]));
            case "catalog" ->
                nodes.stream()
                        .mapToInt(node -> node.select(SERVICE).entries().size())
                        .min()
                        .orElseThrow();
            case "counter" ->
                nodes.stream()
                        .mapToLong(node -> node.diagnostics().counters().getOrDefault(command[1], 0L))
                        .sum();
            case "heap" -> usedHeap();
            default -> throw new IllegalArgumentException(command[0]);
        };
    }

    private long start(int first, int count, int clusterSize) {
        NodeConfig config = tunedFor(clusterSize).key(KEY).seeds(HOST + ":" + SEED_PORT);
        for (int number = first; number < first + count; number++) {
            InstanceCount instances = new InstanceCount();
            counts.add(instances);
            nodes.add(Node.start(config.bind(HOST, SEED_PORT + number), instances));
            register("app-" + number);
            RealCluster.pause(START_PAUSE);
        }
        return nodes.size();
    }

    /** Starts a node with the default settings and a key. Node 0 is the seed. */
    static GossipDiscovery startNode(int number, SwimListener... listeners) {
        NodeConfig config = NodeConfig.lan().key(KEY).seeds(HOST + ":" + SEED_PORT);
        return Node.start(config.bind(HOST, SEED_PORT + number), listeners);
    }

    private static NodeConfig tunedFor(int clusterSize) {
        NodeConfig config = NodeConfig.lan();
        if (clusterSize > MAX_NODES_WITH_DEFAULT_TIMES) {
            config = config.with(PROBE_INTERVAL, Duration.ofSeconds(5)).with(PROBE_TIMEOUT, Duration.ofMillis(1600));
        }
        return config;
    }

    private long register(String id) {
        long startNanos = System.nanoTime();
        nodes.get(nodes.size() - 1).register(Instance.of(SERVICE, id, HOST, 8080));
        return startNanos;
    }

    private long await(int instances) {
        RealCluster.await(
                "all nodes know " + instances + " instances",
                () -> counts.stream().allMatch(count -> count.value == instances),
                () -> counts.stream().mapToInt(count -> count.value).summaryStatistics());
        return counts.stream().mapToLong(count -> count.changedNanos).max().orElseThrow();
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Counts the instances that one node would call. Polling all catalogs would take too long. */
    private static final class InstanceCount implements MemberListener {
        private volatile int value;
        private volatile long changedNanos;

        @Override
        public void memberChanged(@Nullable Member before, @Nullable Member after) {
            int added = callable(after) - callable(before);
            if (added != 0) {
                changedNanos = System.nanoTime();
                value += added;
            }
        }

        private static int callable(@Nullable Member member) {
            return member == null || !member.status().isLive() || member.isUnresponsive()
                    ? 0
                    : member.instances().size();
        }
    }
}
