package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Durations;
import io.gossipdiscovery.bench.report.Row;
import io.gossipdiscovery.network.RealCluster;
import io.gossipdiscovery.processes.ChildProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Counts the calls that fail when an instance is killed, stopped or frozen. */
public record FailedCalls(Discovery discovery) implements Benchmark {
    private static final Duration FREEZE_TIME = Duration.ofSeconds(10);

    /** How long calls are counted. Eureka and ZooKeeper may need a minute to notice a fault. */
    private static final Duration WATCH_TIME = Duration.ofSeconds(75);

    @Override
    public List<Row> run() {
        List<Row> rows = new ArrayList<>(end("kill -9", ChildProcess::kill, 2, 20));
        rows.add(end("SIGTERM", ChildProcess::terminate, 2, 20).get(0));
        rows.add(freeze(3, 200));
        return rows;
    }

    private List<Row> end(String fault, Consumer<ChildProcess> end, int providers, int callsPerSecond) {
        List<CallResults> results = new ArrayList<>();
        Durations unlisted = new Durations();
        Durations firstCall = new Durations();
        try (CallTest test = new CallTest(discovery, providers, callsPerSecond)) {
            for (int i = 0; i < Benchmark.repeats(1); i++) {
                RealCluster.pauseRandomly();
                AppProcess provider = test.oldestProvider();
                long start = System.nanoTime();
                end.accept(provider.process());
                RealCluster.pause(WATCH_TIME);
                results.add(test.callsSince(start));
                OptionalLong since = test.report().unlistedSince(provider.port());
                since.ifPresent(time -> unlisted.add(time - start));
                firstCall.add(test.awaitFirstCall(test.replaceOldestProvider()));
            }
        }
        String what = what(fault, providers, callsPerSecond);
        return List.of(
                row(what, results),
                Row.of(what + ": no longer listed after", "%s", unlisted),
                Row.of(what + ": new instance answers its first call after", "%s", firstCall));
    }

    private Row freeze(int providers, int callsPerSecond) {
        List<CallResults> results = new ArrayList<>();
        try (CallTest test = new CallTest(discovery, providers, callsPerSecond)) {
            for (int i = 0; i < Benchmark.repeats(1); i++) {
                RealCluster.pauseRandomly();
                ChildProcess provider = test.oldestProvider().process();
                long start = provider.freeze();
                RealCluster.pause(FREEZE_TIME);
                provider.resume();
                results.add(test.callsSince(start));
                test.awaitAllListed();
            }
        }
        return row(what("SIGSTOP for 10 s", providers, callsPerSecond), results);
    }

    private String what(String fault, int providers, int callsPerSecond) {
        return "%s, one of %d at %d calls/s".formatted(fault, providers, callsPerSecond);
    }

    private static Row row(String what, List<CallResults> results) {
        results.forEach(result -> System.out.println(what + ": " + result));
        String failed =
                results.stream().map(result -> Long.toString(result.failed())).collect(Collectors.joining(" + "));
        return Row.of(
                what + ": failed calls",
                "%s of %,d",
                failed,
                results.stream().mapToInt(result -> result.calls().size()).sum());
    }
}
