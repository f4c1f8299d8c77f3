package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.Namespace;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

/** Hundreds of real nodes in one cluster: its start, changes and kills. */
public final class LargeCluster implements Benchmark {
    /** Heap for each member that a node knows, with room for the garbage collector. */
    private static final long HEAP_BYTES_PER_MEMBER = 4_000;

    private static final long BASE_HEAP_BYTES = 256L << 20;

    /** After this time, all lifelines are open and probes have their usual rate. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(40);

    private final int nodes;
    private final List<Jvm> jvms = new ArrayList<>();

    /** Each of these has one node, to be killed. */
    private final List<Jvm> victims = new ArrayList<>();

    private final List<Row> rows = new ArrayList<>();

    /** Number of instances that each node should know now. */
    private int instances;

    public LargeCluster(int nodes) {
        this.nodes = nodes;
    }

    @Override
    public List<Row> run() {
        try (Namespace namespace = Namespace.open()) {
            start(namespace);
            RealCluster.pause(SETTLE_TIME);
            change();
            kill();
            report("suspicions of live nodes", "%d", ask("counter refutations").sum());
            report(
                    "instances in the smallest catalog",
                    "%d of %d",
                    ask("catalog").min().orElseThrow(),
                    instances);
            report("heap of a node", "%.1f MB", jvms.get(0).ask("heap") / 1e6 / jvms.get(0).nodes);
            return rows;
        } finally {
            jvms.forEach(jvm -> jvm.process.close());
        }
    }

    private void start(Namespace namespace) {
        long startNanos = System.nanoTime();
        int survivors = nodes - Benchmark.repeats(3);
        // One JVM for all: if the garbage collector stopped half of them, the rest would suspect
        // these.
        startJvm(namespace, survivors);
        while (instances < nodes) {
            victims.add(startJvm(namespace, 1));
        }
        report("all have started after", "%.1f s", (System.nanoTime() - startNanos) / 1e9);
        report("all know all after", "%.1f s", nanosUntilAllKnow(startNanos) / 1e9);
        report("CPU time to learn one member", "%.0f microseconds", cpuMillis() * 1e3 / nodes / (nodes - 1));
    }

    private Jvm startJvm(Namespace namespace, int count) {
        Jvm jvm = new Jvm(namespace, count, BASE_HEAP_BYTES + HEAP_BYTES_PER_MEMBER * count * nodes);
        jvms.add(jvm);
        jvm.ask("start " + instances + " " + count + " " + nodes);
        instances += count;
        return jvm;
    }

    private void change() {
        Durations times = new Durations();
        for (int i = 0; i < Benchmark.repeats(3); i++) {
            instances++;
            times.add(nanosUntilAllKnow(jvms.get(0).ask("register new-" + i)));
            pauseUntilGossipEnds();
        }
        report("a new instance is known to the last", "%s", times);
    }

    private void kill() {
        Durations times = new Durations();
        for (Jvm victim : victims) {
            jvms.remove(victim);
            instances--;
            times.add(nanosUntilAllKnow(victim.process.kill()));
            pauseUntilGossipEnds();
        }
        report("a killed process is no longer called by the last", "%s", times);
    }

    /** All nodes share a few cores, so the repetitions of one rumor take seconds. */
    private void pauseUntilGossipEnds() {
        RealCluster.pause(Duration.ofMillis(4L * nodes));
    }

    private long nanosUntilAllKnow(long startNanos) {
        return ask("await " + instances).max().orElseThrow() - startNanos;
    }

    private LongStream ask(String command) {
        return jvms.stream().mapToLong(jvm -> jvm.ask(command));
    }

    private long cpuMillis() {
        return jvms.stream().mapToLong(jvm -> jvm.process.cpuTime().toMillis()).sum();
    }

    private void report(String what, String format, Object... values) {
        Row row = Row.of(nodes + " nodes: " + what, format, values);
        System.out.println(row); // a run takes minutes
        rows.add(row);
    }

    /** A running {@link ManyNodes}. */
    private static final class Jvm {
        private final Queue<Long> answers = new ConcurrentLinkedQueue<>();
        private final ChildProcess process;
        private final int nodes;

        Jvm(Namespace namespace, int nodes, long heapBytes) {
            this.nodes = nodes;
            List<String> command = List.of(
                    ChildProcess.java(),
                    ChildProcess.SAME_HOME,
                    "-Xms" + (heapBytes >> 20) + "m",
                    "-Xmx" + (heapBytes >> 20) + "m",
                    "-XX:+UseParallelGC",
                    "-XX:NewRatio=7",
                    "-XX:+AlwaysPreTouch",
                    "-XX:+UseTransparentHugePages",
                    "-Djava.net.preferIPv4Stack=true",
                    "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                    "-cp",
                    System.getProperty("java.class.path"),
                    ManyNodes.class.getName());
            process = ChildProcess.start(namespace.inside(command), line -> answers.add(Long.valueOf(line)));
        }

        long ask(String command) {
            process.send(command);
            RealCluster.await("an answer to " + command, () -> !answers.isEmpty(), () -> "none");
            return answers.remove();
        }
    }
}
