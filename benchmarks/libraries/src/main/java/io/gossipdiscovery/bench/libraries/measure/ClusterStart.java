package io.gossipdiscovery.bench.libraries.measure;

import io.gossipdiscovery.bench.libraries.node.Library;
import io.gossipdiscovery.bench.libraries.report.Quantity;
import java.time.Duration;
import java.util.Map;

/** One node runs, and all others start at once. Measures when all nodes know each other. */
final class ClusterStart {
    private ClusterStart() {}

    static Map<Quantity, Double> measure(Library library, int nodes) throws Exception {
        try (Cluster cluster = new Cluster(library)) {
            Cluster.pauseRandomly();
            Duration before = IdleCost.cpuTime();
            double seconds = cluster.start(nodes - 1);
            double micros =
                    Double.isFinite(seconds) ? IdleCost.cpuTime().minus(before).toNanos() / 1e3 : seconds;
            return Map.of(Quantity.START, seconds, Quantity.START_CPU, micros / nodes / (nodes - 1));
        }
    }
}
