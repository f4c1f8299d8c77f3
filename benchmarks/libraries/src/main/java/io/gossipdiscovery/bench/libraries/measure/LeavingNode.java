package io.gossipdiscovery.bench.libraries.measure;

import io.gossipdiscovery.bench.libraries.report.Quantity;
import java.util.Map;

/** Starts another node, lets it leave and measures when all others know it. */
final class LeavingNode implements Measurement {
    @Override
    public Map<Quantity, Double> measure(Cluster cluster) throws Exception {
        cluster.join(1);
        int port = cluster.lastPort();
        Cluster.pauseRandomly();
        long start = System.nanoTime();
        cluster.leave(port);
        return Map.of(Quantity.LEAVE, cluster.secondsUntilGone(start, port));
    }
}
