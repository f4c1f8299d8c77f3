package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.RealCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Counts the calls that fail with each {@link Discovery} when an instance or the registry is lost. All of them run side
 * by side, so that the changing speed of the machine affects them alike.
 */
public final class FailedCalls {
    private static final int CALLS_PER_SECOND = 10;

    /** How long a fault lasts, and its calls are counted. */
    private static final Duration FAULT_TIME = Duration.ofSeconds(30);

    /** Longer than any call, which fails after 1 s without a connection or 2 s without an answer. */
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(4);

    /** The lifetime of Spring's cache. Each fault begins at a random moment within it. */
    private static final Duration CACHE_TIME = Duration.ofSeconds(35);

    static final Duration SHORT_PAUSE = Duration.ofMillis(400);

    /** How long the calls are watched from the start of a short pause. */
    private static final Duration AFTER_PAUSE = Duration.ofSeconds(3);

    private static final String KILLED = "An instance is killed";
    private static final String STOPPED = "An instance is stopped";
    private static final String FROZEN = "An instance is frozen";
    private static final String SERVER_LOST = "The only registry server is lost";

    /** The titles of the rows that the chart shows. The loss of the only server is left out, because nobody runs only one. */
    public static final List<String> CHARTED = List.of(KILLED, STOPPED, FROZEN);

    private final List<Deployment> deployments = new ArrayList<>();
    private final Map<String, List<Row>> columns = new LinkedHashMap<>();

    private FailedCalls() {}

    /** Returns the rows of each discovery system, by its title. */
    public static Map<String, List<Row>> compare() {
        if (!Machine.hasProgram("consul")) {
            throw new IllegalStateException("The comparison needs the program consul on the PATH");
        }
        FailedCalls run = new FailedCalls();
        try {
            for (Discovery discovery : Discovery.values()) {
                run.deployments.add(new Deployment(discovery, CALLS_PER_SECOND));
            }
            run.deployments.forEach(Deployment::awaitHealthy);
            run.measure();
            return run.columns;
        } finally {
            run.deployments.forEach(Deployment::close);
        }
    }

    private void measure() {
        Map<Deployment, Durations> firstCalls = new LinkedHashMap<>();
        strike(
                STOPPED,
                it -> it.target().terminate(),
                Deployment::replaceTarget,
                it -> firstCalls.computeIfAbsent(it, any -> new Durations()).add(it.nanosUntilFirstCall()));
        strike(KILLED, it -> it.target().kill(), Deployment::restartTarget, it -> {});
        strike(FROZEN, it -> it.target().freeze(), Deployment::resumeTarget, it -> {});
        pauseBriefly();
        deployments.forEach(this::rollingUpdate);
        deployments.forEach(Deployment::awaitHealthy);
        strike(SERVER_LOST, Deployment::killServer, Deployment::restartServer, it -> {});
        firstCalls.forEach((it, times) ->
                add(it, Row.of("A new instance: median time until its first call", "%.1f s", times.seconds(50))));
    }

    private void strike(
            String title, Consumer<Deployment> fault, Consumer<Deployment> repair, Consumer<Deployment> afterRecovery) {
        int repeats = Benchmark.repeats(3);
        long calls = FAULT_TIME.toSeconds() * CALLS_PER_SECOND;
        Map<Deployment, Long> failed = new LinkedHashMap<>();
        for (int i = 0; i < repeats; i++) {
            RealCluster.pause(Duration.ofMillis(ThreadLocalRandom.current().nextLong(CACHE_TIME.toMillis())));
            deployments.forEach(Deployment::awaitHealthy);
            long start = System.nanoTime();
            deployments.forEach(fault);
            RealCluster.pause(FAULT_TIME.plus(CALL_TIMEOUT));
            deployments.forEach(it -> failed.merge(it, it.failures(start, calls), Long::sum));
            System.out.println(title + ", failed so far: " + failed.values());
            deployments.forEach(repair);
            deployments.forEach(Deployment::awaitHealthy);
            deployments.forEach(afterRecovery);
        }
        failed.forEach((it, count) -> add(it, Row.of(title, "%d of %d", count, repeats * calls)));
    }

    /** Measures the price of fast detection: a pause such as a garbage collection may take a healthy instance out. */
    private void pauseBriefly() {
        int repeats = Benchmark.repeats(30);
        Map<Deployment, Integer> takenOut = new LinkedHashMap<>();
        for (int i = 0; i < repeats; i++) {
            RealCluster.pause(Duration.ofMillis(ThreadLocalRandom.current().nextLong(1000)));
            Map<Deployment, Long> starts = new LinkedHashMap<>();
            for (Deployment it : deployments) {
                starts.put(it, System.nanoTime());
                it.target().freeze();
                RealCluster.pause(SHORT_PAUSE);
                it.resumeTarget();
            }
            RealCluster.pause(AFTER_PAUSE);
            starts.forEach((it, start) -> takenOut.merge(
                    it, it.hasSkippedResumed(start, start + AFTER_PAUSE.toNanos()) ? 1 : 0, Integer::sum));
        }
        takenOut.forEach((it, count) -> add(
                it,
                Row.of(
                        "A healthy instance pauses for 400 ms: times that it is taken out",
                        "%d of %d",
                        count,
                        repeats)));
        deployments.forEach(Deployment::awaitHealthy);
    }

    /** Each instance stops as soon as the replacement of the previous one is ready, as in most deployment scripts. */
    private void rollingUpdate(Deployment deployment) {
        long start = System.nanoTime();
        for (int i = 0; i < Deployment.PROVIDERS; i++) {
            deployment.target().terminate();
            deployment.replaceTarget();
        }
        long calls = (System.nanoTime() - start) / deployment.callIntervalNanos;
        RealCluster.pause(CALL_TIMEOUT);
        add(
                deployment,
                Row.of(
                        "All three instances are replaced in turn",
                        "%d of %d",
                        deployment.failures(start, calls),
                        calls));
    }

    private void add(Deployment deployment, Row row) {
        System.out.println(deployment.discovery.title + ": " + row);
        columns.computeIfAbsent(deployment.discovery.title, any -> new ArrayList<>())
                .add(row);
    }
}
