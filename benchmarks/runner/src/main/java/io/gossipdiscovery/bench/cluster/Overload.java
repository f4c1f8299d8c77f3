package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.network.RealCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Overloads many nodes in one JVM, and measures how long they need until all agree. They have the
 * default settings and a key, and one instance each, whose port is closed. The standard error
 * stream shows what they do meanwhile.
 */
public final class Overload {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);

    /** Lets a process run for about 5 ms in every 200 for a minute, as a low CPU limit does. */
    private static final String THROTTLE =
            "for i in $(seq 300); do kill -STOP $0; sleep 0.195; kill -CONT $0; sleep 0.004; done";

    private final List<GossipDiscovery> nodes = new CopyOnWriteArrayList<>();
    private final List<View> views = new CopyOnWriteArrayList<>();
    private final Set<Integer> declaredDead = ConcurrentHashMap.newKeySet();

    private Overload() {}

    /** The start of so many nodes, one after the other, is the overload. */
    public static Benchmark byStart(int nodes) {
        return new OwnJvm(nodes + " nodes start", Overload.class, List.of("" + nodes));
    }

    public static Benchmark byStarvation(int nodes) {
        return new OwnJvm(
                nodes + " nodes get little CPU time for a minute", Overload.class, List.of("" + nodes, "starve"));
    }

    /** The arguments are the number of nodes, and optionally the word {@code starve}. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Overload run = new Overload();
        Thread progress = new Thread(run::printProgress);
        progress.setDaemon(true);
        progress.start();
        long sinceNanos = System.nanoTime();
        run.start(Integer.parseInt(args[0]));
        if (args.length > 1) {
            run.awaitAgreement(sinceNanos);
            RealCluster.pause(Duration.ofSeconds(15));
            run.declaredDead.clear();
            new ProcessBuilder(
                            "sh", "-c", THROTTLE, "" + ProcessHandle.current().pid())
                    .start()
                    .waitFor();
            sinceNanos = System.nanoTime();
        }
        OwnJvm.print("all agree after", "%s", run.awaitAgreement(sinceNanos));
        OwnJvm.print("declared dead by at least one node", "%d", run.declaredDead.size());
        OwnJvm.print("most threads", "%d", ManagementFactory.getThreadMXBean().getPeakThreadCount());
        Runtime.getRuntime().halt(0);
    }

    private void start(int count) {
        for (int number = 0; number < count; number++) {
            View view = new View();
            GossipDiscovery node = ManyNodes.startNode(number, view);
            node.register(Instance.of("service-" + number / 10, "id-" + number, ManyNodes.HOST, 20_000 + number));
            views.add(view);
            nodes.add(node);
        }
    }

    private String awaitAgreement(long sinceNanos) {
        while (System.nanoTime() - sinceNanos < LIMIT.toNanos()) {
            if (views.stream().allMatch(it -> it.alive == views.size())) {
                return "%.1f s".formatted((System.nanoTime() - sinceNanos) / 1e9);
            }
            RealCluster.pause(Duration.ofMillis(100));
        }
        return "not within " + LIMIT.toSeconds() + " s";
    }

    private void printProgress() {
        Map<String, Long> before = Map.of();
        while (true) {
            RealCluster.pause(PROGRESS_INTERVAL);
            Map<String, Long> sums = new TreeMap<>();
            nodes.forEach(
                    it -> it.diagnostics().counters().forEach((name, count) -> sums.merge(name, count, Long::sum)));
            Map<String, Long> added = new TreeMap<>(sums);
            before.forEach((name, count) -> added.merge(name, -count, Long::sum));
            added.values().removeIf(it -> it == 0);
            before = sums;
            System.err.printf(
                    "%d nodes, which list %.0f as alive on average: %s%n",
                    nodes.size(),
                    views.stream().mapToInt(it -> it.alive).average().orElse(0),
                    added);
        }
    }

    /** Counts the members that one node lists as alive, with their instance. */
    private final class View implements MemberListener {
        volatile int alive;

        @Override
        public void memberChanged(@Nullable Member before, @Nullable Member after) {
            alive += count(after) - count(before);
            if (after != null && after.status() == MemberStatus.DEAD) {
                declaredDead.add(after.id().address().port());
            }
        }

        private static int count(@Nullable Member member) {
            return member != null && member.status() == MemberStatus.ALIVE
                    ? member.instances().size()
                    : 0;
        }
    }
}
