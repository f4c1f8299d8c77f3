package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.RealCluster;
import java.time.Duration;
import java.util.List;

/** Separates two halves of a cluster and measures when all know each other again. */
public record Partition(int nodes) implements Benchmark {
    private static final Duration TIME = Duration.ofSeconds(75);

    @Override
    public List<Row> run() {
        Durations merged = new Durations();
        for (int i = 0; i < Benchmark.repeats(1); i++) {
            try (RealCluster cluster = RealCluster.start(nodes)) {
                List<Integer> half = RealCluster.nodes(1, nodes / 2);
                List<Integer> otherHalf = cluster.others(half);
                cluster.faults().separate(half, otherHalf);
                RealCluster.pause(TIME);
                if (!cluster.log().areSeparated(half, otherHalf)) {
                    throw new IllegalStateException("The halves still know each other");
                }
                long start = System.nanoTime();
                cluster.faults().clear();
                cluster.awaitAllAlive();
                merged.add(cluster.log().allAliveAt(cluster.nodes()) - start);
            }
        }
        return List.of(Row.of(
                "two halves of %d are separated for 75 s: all know each other again".formatted(nodes), "%s", merged));
    }
}
