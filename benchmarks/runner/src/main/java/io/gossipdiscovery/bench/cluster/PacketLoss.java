package io.gossipdiscovery.bench.cluster;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.Event;
import io.gossipdiscovery.network.Event.Kind;
import io.gossipdiscovery.network.EventLog;
import io.gossipdiscovery.network.Namespace.Traffic;
import io.gossipdiscovery.network.RealCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Drops random packets and counts the nodes that are wrongly declared dead. */
public record PacketLoss(int nodes, int percent) implements Benchmark {
    private static final Duration TIME = Duration.ofSeconds(90);

    @Override
    public List<Row> run() {
        List<Long> dead = new ArrayList<>();
        List<Integer> suspicions = new ArrayList<>();
        List<Long> bytes = new ArrayList<>();
        for (int i = 0; i < Benchmark.repeats(1); i++) {
            try (RealCluster cluster = RealCluster.start(nodes)) {
                EventLog log = cluster.log();
                RealCluster.pauseRandomly();
                int mark = log.mark();
                Traffic before = cluster.namespace().traffic();
                cluster.faults().dropPercent(percent);
                RealCluster.pause(TIME);
                Traffic sent = cluster.namespace().traffic().since(before);
                dead.add(log.deathsSince(mark).stream()
                        .map(Event::member)
                        .distinct()
                        .count());
                suspicions.add(log.since(mark, e -> e.kind() == Kind.SUSPECT).size());
                bytes.add(sent.bytesWithEthernetHeaders() / TIME.toSeconds() / nodes);
            }
        }
        String loss = "%d %% packet loss for 90 s, %d nodes: ".formatted(percent, nodes);
        return List.of(
                Row.of(loss + "wrongly declared dead", "%s, after %s suspicions", list(dead), list(suspicions)),
                Row.of(loss + "bytes per second sent by each node", "%s", list(bytes)));
    }

    private static String list(List<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(" / "));
    }
}
