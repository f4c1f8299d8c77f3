package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.EventLog;
import io.gossipdiscovery.network.RealCluster;
import java.time.Duration;
import java.util.List;

/** Freezes a node with SIGSTOP. All others should avoid it, and nobody should remove it. */
public record FrozenNode(int nodes) implements Benchmark {
    private static final Duration TIME = Duration.ofSeconds(20);

    @Override
    public List<Row> run() {
        Durations avoided = new Durations();
        try (RealCluster cluster = RealCluster.start(nodes)) {
            EventLog log = cluster.log();
            int begin = log.mark();
            for (int i = 0; i < Benchmark.repeats(3); i++) {
                RealCluster.pauseRandomly();
                int mark = log.mark();
                long start = cluster.processOf(nodes).freeze();
                RealCluster.pause(TIME);
                cluster.awaitAvoided(nodes);
                avoided.add(log.allAvoidedAt(cluster.others(nodes), mark, nodes) - start);
                cluster.processOf(nodes).resume();
                cluster.awaitAllAlive();
            }
            return List.of(Row.of(
                    "SIGSTOP for 20 s: last of %d stops calling it".formatted(nodes),
                    "%s; removed %d times",
                    avoided,
                    log.deathsSince(begin).size()));
        }
    }
}
