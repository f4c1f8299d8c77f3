package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.EventLog;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import java.util.List;

/** Kills a node with {@code kill -9} and measures when all others have noticed. */
public record KilledNode(int nodes) implements Benchmark {
    @Override
    public List<Row> run() {
        Durations avoided = new Durations();
        Durations removed = new Durations();
        try (RealCluster cluster = RealCluster.start(nodes)) {
            EventLog log = cluster.log();
            List<Integer> others = cluster.others(nodes);
            for (int i = 0; i < Benchmark.repeats(10); i++) {
                ChildProcess next = cluster.startProcess(1);
                RealCluster.pauseRandomly();
                int mark = log.mark();
                long generation = log.generation(nodes);
                long start = cluster.kill(nodes);
                cluster.awaitRemoved(nodes, generation);
                avoided.add(log.allAvoidedAt(others, mark, nodes) - start);
                removed.add(log.allRemovedAt(others, mark, nodes) - start);
                cluster.startNodes(next, nodes, 1);
                cluster.awaitAllAlive();
            }
        }
        return List.of(
                Row.of("kill -9: last of %d stops calling it".formatted(nodes), "%s", avoided),
                Row.of("kill -9: last of %d removes it".formatted(nodes), "%s", removed));
    }
}
