package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.ChildProcess;
import io.gossipdiscovery.network.Event;
import io.gossipdiscovery.network.Event.Kind;
import io.gossipdiscovery.network.EventLog;
import io.gossipdiscovery.network.RealCluster;

import java.util.ArrayList;
import java.util.List;

/**
 * One node runs, and all others start at once. Measures when all nodes know each other. The JVMs
 * have run a node before, so loading classes takes no time.
 */
public record ClusterStart(int nodes, int processes) implements Benchmark {
    @Override
    public List<Row> run() {
        Durations complete = new Durations();
        for (int i = 0; i < Benchmark.repeats(3); i++) {
            complete.add(start());
        }
        return List.of(
                Row.of(
                        "%d nodes start at once in %d JVM%s: all know each other"
                                .formatted(nodes, processes, processes == 1 ? "" : "s"),
                        "%s",
                        complete));
    }

    private long start() {
        try (RealCluster cluster = new RealCluster()) {
            List<ChildProcess> jvms = startWarmProcesses(cluster);
            cluster.startNodes(jvms.get(0), 1, 1);
            cluster.awaitStarted(1);
            RealCluster.pauseRandomly();

            int mark = cluster.log().mark();
            for (int i = 0; i < processes; i++) {
                int first = 2 + (nodes - 1) * i / processes;
                int next = 2 + (nodes - 1) * (i + 1) / processes;
                cluster.startNodes(jvms.get(i), first, next - first);
            }
            cluster.awaitAllAlive();
            long start =
                    cluster.log().since(mark, e -> e.kind() == Kind.STARTING).stream()
                            .mapToLong(Event::nanos)
                            .min()
                            .orElseThrow();
            return cluster.log().allAliveAt(cluster.nodes()) - start;
        }
    }

    private List<ChildProcess> startWarmProcesses(RealCluster cluster) {
        List<ChildProcess> jvms = new ArrayList<>();
        for (int i = 1; i <= processes; i++) {
            ChildProcess jvm = cluster.startProcess(nodes / processes + 1);
            jvm.send("warm " + i);
            jvms.add(jvm);
        }
        EventLog log = cluster.log();
        RealCluster.await(
                "all JVMs have run a node",
                () -> log.noticedBy(0, e -> e.kind() == Kind.WARM).size() == processes,
                () -> log.noticedBy(0, e -> e.kind() == Kind.WARM));
        return jvms;
    }
}
