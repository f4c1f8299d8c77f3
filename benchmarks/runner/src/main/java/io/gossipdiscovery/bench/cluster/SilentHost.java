package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.EventLog;
import io.gossipdiscovery.network.RealCluster;
import java.util.List;

/** Drops all packets of a node, as if its host had lost power, until all others remove it. */
public record SilentHost(int nodes) implements Benchmark {
    @Override
    public List<Row> run() {
        Durations avoided = new Durations();
        Durations removed = new Durations();
        try (RealCluster cluster = RealCluster.start(nodes)) {
            EventLog log = cluster.log();
            List<Integer> others = cluster.others(nodes);
            for (int i = 0; i < Benchmark.repeats(10); i++) {
                RealCluster.pauseRandomly();
                int mark = log.mark();
                long start = System.nanoTime();
                cluster.faults().disconnect(nodes);
                cluster.awaitRemoved(nodes, log.generation(nodes));
                avoided.add(log.allAvoidedAt(others, mark, nodes) - start);
                removed.add(log.allRemovedAt(others, mark, nodes) - start);
                cluster.faults().clear();
                cluster.awaitAllAlive();
            }
        }
        return List.of(
                Row.of("host stops replying: last of %d stops calling it".formatted(nodes), "%s", avoided),
                Row.of("host stops replying: last of %d removes it".formatted(nodes), "%s", removed));
    }
}
