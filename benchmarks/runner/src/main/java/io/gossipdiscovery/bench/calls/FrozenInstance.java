package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.RealCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Counts the calls that fail when one of three instances freezes, with the starter alone and 20 calls a second. */
public final class FrozenInstance implements Benchmark {
    private static final Duration FREEZE = Duration.ofSeconds(8);

    @Override
    public List<Row> run() {
        List<Long> failed = new ArrayList<>();
        try (Deployment deployment = new Deployment(Discovery.GOSSIP, 20)) {
            while (failed.size() < Benchmark.repeats(9)) {
                deployment.awaitHealthy();
                RealCluster.pause(Duration.ofMillis(ThreadLocalRandom.current().nextLong(3000)));
                long start = System.nanoTime();
                deployment.target().freeze();
                RealCluster.pause(FREEZE.plus(FailedCalls.CALL_TIMEOUT));
                failed.add(deployment.failures(start, FREEZE.toNanos() / deployment.callIntervalNanos));
                deployment.resumeTarget();
            }
        }
        double mean = failed.stream().mapToLong(it -> it).average().orElseThrow();
        return List.of(
                Row.of("Failed calls for each freeze, at 20 calls a second", "%.1f on average %s", mean, failed));
    }
}
