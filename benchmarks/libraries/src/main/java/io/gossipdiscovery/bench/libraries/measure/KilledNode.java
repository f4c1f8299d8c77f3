package io.gossipdiscovery.bench.libraries.measure;

import io.gossipdiscovery.bench.libraries.report.Quantity;
import java.util.Map;

/** Starts another node in its own process, kills it and measures when all others know it. */
final class KilledNode implements Measurement {
    @Override
    public Map<Quantity, Double> measure(Cluster cluster) throws Exception {
        Process process = cluster.joinProcess();
        int port = cluster.lastPort();
        Cluster.pauseRandomly();
        long start = System.nanoTime();
        process.destroyForcibly();
        return Map.of(Quantity.KILL, cluster.secondsUntilGone(start, port));
    }
}
