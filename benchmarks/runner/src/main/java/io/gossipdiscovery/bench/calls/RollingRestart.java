package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;
import java.util.List;

/**
 * Restarts the two instances of a service one after the other and counts the calls that fail. The
 * next instance stops as soon as the new one is ready, as in most deployment scripts.
 */
public record RollingRestart(Discovery discovery) implements Benchmark {
    private static final int PROVIDERS = 2;
    private static final int CALLS_PER_SECOND = 200;

    @Override
    public List<Row> run() {
        int restarts = PROVIDERS * Benchmark.repeats(1);
        try (CallTest test = new CallTest(discovery, PROVIDERS, CALLS_PER_SECOND)) {
            long start = System.nanoTime();
            for (int i = 0; i < restarts; i++) {
                test.oldestProvider().process().terminate();
                test.replaceOldestProvider();
            }
            CallResults calls = test.callsSince(start);
            System.out.println(discovery + ": " + calls);
            return List.of(Row.of(
                    "%d restarts among %d instances at %d calls/s, each as soon as the last new one is ready: failed calls"
                            .formatted(restarts, PROVIDERS, CALLS_PER_SECOND),
                    "%,d of %,d",
                    calls.failed(),
                    calls.calls().size()));
        }
    }
}
