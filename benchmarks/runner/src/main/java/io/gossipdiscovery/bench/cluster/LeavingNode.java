package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.Event.Kind;
import io.gossipdiscovery.network.EventLog;
import io.gossipdiscovery.network.RealCluster;
import java.util.List;

/** Stops a node in order and measures when the last of the others has its leave message. */
public record LeavingNode(int nodes) implements Benchmark {
    @Override
    public List<Row> run() {
        Durations removed = new Durations();
        try (RealCluster cluster = RealCluster.start(nodes)) {
            EventLog log = cluster.log();
            List<Integer> others = cluster.others(nodes);
            for (int i = 0; i < Benchmark.repeats(10); i++) {
                RealCluster.pauseRandomly();
                int mark = log.mark();
                cluster.processOf(nodes).send("leave " + nodes);
                cluster.awaitRemoved(nodes, log.generation(nodes));
                long start = log.allNoticedAt(List.of(nodes), mark, e -> e.kind() == Kind.LEAVING);
                removed.add(log.allRemovedAt(others, mark, nodes) - start);
                cluster.startNodes(cluster.processOf(nodes), nodes, 1);
                cluster.awaitAllAlive();
            }
        }
        return List.of(Row.of("a node leaves: last of %d removes it".formatted(nodes), "%s", removed));
    }
}
