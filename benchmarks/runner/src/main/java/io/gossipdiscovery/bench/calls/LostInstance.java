package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Counts the calls that fail when one of three instances is frozen, killed or stopped. The starter alone and the tuned
 * Consul run side by side.
 */
public final class LostInstance implements Benchmark {
    private static final int CALLS_PER_SECOND = 20;

    /** How long the calls are counted. Both systems recover well within it. */
    private static final Duration FAULT_TIME = Duration.ofSeconds(5);

    private static final Duration AFTER_PAUSE = Duration.ofSeconds(2);

    @Override
    public List<Row> run() {
        try (Deployment consul = new Deployment(Discovery.CONSUL_TUNED, CALLS_PER_SECOND);
                Deployment gossip = new Deployment(Discovery.GOSSIP, CALLS_PER_SECOND)) {
            List<Deployment> both = List.of(consul, gossip);
            List<Row> rows = new ArrayList<>();
            rows.addAll(strike(both, "freeze", ChildProcess::freeze, Deployment::resumeTarget));
            rows.addAll(strike(both, "kill", ChildProcess::kill, Deployment::restartTarget));
            rows.addAll(strike(both, "stop", ChildProcess::terminate, Deployment::replaceTarget));
            both.forEach(it -> rows.add(pauseBriefly(it)));
            return rows;
        }
    }

    /** Measures the price of fast detection: a pause such as a garbage collection takes calls from a healthy instance. */
    private static Row pauseBriefly(Deployment deployment) {
        int repeats = Benchmark.repeats(10);
        int skipped = 0;
        long failed = 0;
        for (int i = 0; i < repeats; i++) {
            deployment.awaitHealthy();
            RealCluster.pause(Duration.ofMillis(ThreadLocalRandom.current().nextLong(1000)));
            long start = deployment.target().freeze();
            RealCluster.pause(FailedCalls.SHORT_PAUSE);
            deployment.resumeTarget();
            RealCluster.pause(AFTER_PAUSE.plusSeconds(1));
            skipped += deployment.hasSkippedResumed(start, start + AFTER_PAUSE.toNanos()) ? 1 : 0;
            failed += deployment.failures(start, AFTER_PAUSE.toSeconds() * CALLS_PER_SECOND);
        }
        return Row.of(
                deployment.discovery.title + ": pauses of 400 ms in which the instance misses a turn",
                "%d of %d, with %d failed calls",
                skipped,
                repeats,
                failed);
    }

    private static List<Row> strike(
            List<Deployment> deployments, String title, Consumer<ChildProcess> fault, Consumer<Deployment> repair) {
        Map<Discovery, List<Long>> failed = new LinkedHashMap<>();
        for (int i = 0; i < Benchmark.repeats(10); i++) {
            deployments.forEach(Deployment::awaitHealthy);
            // The fault begins at a random moment between two checks or probes.
            RealCluster.pause(Duration.ofMillis(ThreadLocalRandom.current().nextLong(1000)));
            long start = System.nanoTime();
            deployments.forEach(it -> fault.accept(it.target()));
            RealCluster.pause(FAULT_TIME.plus(FailedCalls.CALL_TIMEOUT));
            for (Deployment it : deployments) {
                failed.computeIfAbsent(it.discovery, any -> new ArrayList<>())
                        .add(it.failures(start, FAULT_TIME.toSeconds() * CALLS_PER_SECOND));
            }
            System.out.printf("%s, failed so far: %s, load average %.1f%n", title, failed, Machine.loadAverage());
            deployments.parallelStream().forEach(repair);
        }
        List<Row> rows = new ArrayList<>();
        failed.forEach((discovery, counts) -> rows.add(Row.of(
                discovery.title + ": failed calls for each " + title,
                "%.1f on average %s",
                counts.stream().mapToLong(it -> it).average().orElseThrow(),
                counts)));
        return rows;
    }
}
