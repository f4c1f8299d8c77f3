package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import io.gossipdiscovery.processes.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the CPU time that the starter and Eureka's client add to an idle application in its
 * fourth and fifth minute. All applications run at the same time, and each jar also runs with discovery
 * switched off.
 */
public final class IdleApplication implements Benchmark {
    private static final int REPLICAS = 2;
    private static final Duration SETTLE_TIME = Duration.ofMinutes(3);
    private static final Duration TIME = Duration.ofMinutes(2);

    private final List<AppProcess> all = new ArrayList<>();

    @Override
    public List<Row> run() {
        int port = Ports.freePort();
        ChildProcess server = Discovery.EUREKA.server(port).orElseThrow().get();
        try {
            // Without seeds, a node on loopback would keep searching all default ports.
            List<String> settings =
                    Discovery.with(Discovery.GOSSIP.clientProperties(0), "gossip.discovery.seeds=127.0.0.1:7946");
            List<List<AppProcess>> groups = List.of(
                    start(Discovery.GOSSIP, settings),
                    start(Discovery.GOSSIP, List.of("gossip.discovery.enabled=false")),
                    start(
                            Discovery.EUREKA,
                            Discovery.with(
                                    Discovery.EUREKA.clientProperties(port),
                                    "eureka.instance.instance-id=${random.uuid}")),
                    start(Discovery.EUREKA, List.of()));
            all.forEach(AppProcess::port);
            RealCluster.pause(SETTLE_TIME);
            double[] before =
                    groups.stream().mapToDouble(IdleApplication::cpuMillis).toArray();
            RealCluster.pause(TIME);
            double[] rates = IntStream.range(0, before.length)
                    .mapToDouble(i -> (cpuMillis(groups.get(i)) - before[i]) / TIME.toSeconds())
                    .toArray();
            return List.of(row("the starter", rates[0], rates[1]), row("Eureka's client", rates[2], rates[3]));
        } finally {
            all.forEach(AppProcess::close);
            server.close();
        }
    }

    private List<AppProcess> start(Discovery discovery, List<String> properties) {
        List<String> named = new ArrayList<>(properties);
        named.add("spring.application.name=provider");
        List<AppProcess> started = Stream.generate(() -> AppProcess.start(discovery.jar(), named))
                .limit(REPLICAS)
                .toList();
        all.addAll(started);
        return started;
    }

    private static double cpuMillis(List<AppProcess> group) {
        return group.stream()
                .mapToLong(it -> it.process().cpuTime().toMillis())
                .average()
                .orElseThrow();
    }

    private static Row row(String client, double with, double without) {
        return Row.of("idle CPU that " + client + " adds", "%.1f ms a second, to %.1f", with - without, without);
    }
}
