package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.Namespace.Traffic;
import io.gossipdiscovery.network.RealCluster;
import java.time.Duration;
import java.util.List;

/** Measures what the nodes send if nothing happens. */
public record IdleTraffic(int nodes) implements Benchmark {
    private static final Duration SETTLE_TIME = Duration.ofSeconds(40);
    private static final Duration TIME = Duration.ofSeconds(60);

    @Override
    public List<Row> run() {
        try (RealCluster cluster = RealCluster.start(nodes)) {
            RealCluster.pause(SETTLE_TIME);
            Traffic before = cluster.namespace().traffic();
            RealCluster.pause(TIME);
            Traffic sent = cluster.namespace().traffic().since(before);
            double nodeSeconds = (double) TIME.toSeconds() * nodes;
            return List.of(Row.of(
                    "idle cluster of %d: sent by each node".formatted(nodes),
                    "%.0f B/s with headers of IP, %.0f B/s with Ethernet, %.1f packets/s",
                    sent.bytes() / nodeSeconds,
                    sent.bytesWithEthernetHeaders() / nodeSeconds,
                    sent.packets() / nodeSeconds));
        }
    }
}
