package io.gossipdiscovery.bench.libraries.measure;

import io.gossipdiscovery.bench.libraries.node.Node;
import io.gossipdiscovery.bench.libraries.report.Quantity;
import java.util.Map;
import java.util.UUID;

/** Sends an event of 200 bytes and measures when all nodes have received it. */
final class UserEvent implements Measurement {
    private static final int BYTES = 200;

    @Override
    public Map<Quantity, Double> measure(Cluster cluster) throws Exception {
        Node publisher = cluster.node(cluster.lastPort());
        String id = UUID.randomUUID().toString();
        String event = id + "-".repeat(BYTES - id.length());
        Cluster.pauseRandomly();
        long start = System.nanoTime();
        publisher.publish(event);
        return Map.of(Quantity.EVENT, cluster.secondsUntil(start, node -> event.equals(node.lastEvent())));
    }
}
