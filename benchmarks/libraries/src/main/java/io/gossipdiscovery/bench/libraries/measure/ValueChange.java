package io.gossipdiscovery.bench.libraries.measure;

import io.gossipdiscovery.bench.libraries.node.Node;
import io.gossipdiscovery.bench.libraries.report.Quantity;
import java.util.Map;
import java.util.UUID;

/** Changes a value of one node and measures when all nodes have it. */
final class ValueChange implements Measurement {
    @Override
    public Map<Quantity, Double> measure(Cluster cluster) throws Exception {
        int port = cluster.lastPort();
        Node changing = cluster.node(port);
        String value = UUID.randomUUID().toString();
        Cluster.pauseRandomly();
        long start = System.nanoTime();
        changing.setValue(value);
        return Map.of(Quantity.CHANGE, cluster.secondsUntil(start, node -> value.equals(node.value(port))));
    }
}
