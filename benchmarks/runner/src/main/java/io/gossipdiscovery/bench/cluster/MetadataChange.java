package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.Event.Kind;
import io.gossipdiscovery.network.EventLog;
import io.gossipdiscovery.network.RealCluster;
import java.util.List;

/** Registers an instance and measures when the last of the other nodes knows it. */
public record MetadataChange(int nodes) implements Benchmark {
    @Override
    public List<Row> run() {
        Durations received = new Durations();
        try (RealCluster cluster = RealCluster.start(nodes)) {
            for (int i = 0; i < Benchmark.repeats(10); i++) {
                RealCluster.pauseRandomly();
                received.add(change(cluster, "register"));
                change(cluster, "deregister");
            }
        }
        return List.of(Row.of("metadata changes: last of %d has it".formatted(nodes), "%s", received));
    }

    private long change(RealCluster cluster, String command) {
        EventLog log = cluster.log();
        int mark = log.mark();
        cluster.processOf(nodes).send(command + " " + nodes + " second");
        cluster.awaitMetadata(nodes, mark);
        return log.allNoticedAt(cluster.others(nodes), mark, e -> e.kind() == Kind.METADATA)
                - log.allNoticedAt(List.of(nodes), mark, e -> e.kind() == Kind.CHANGING);
    }
}
