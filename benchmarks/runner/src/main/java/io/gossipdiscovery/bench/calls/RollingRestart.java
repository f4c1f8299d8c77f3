package io.gossipdiscovery.bench.calls;

import io.gossipdiscovery.bench.report.Benchmark;
import io.gossipdiscovery.bench.report.Row;

import java.util.List;

/**
 * Restarts the two instances of a service one after the other and counts the calls that fail.
 *
 * @param isRetrying whether Spring retries a failed call once, on another instance
 * @param repeats how often each instance restarts, usually
 */
public record RollingRestart(Discovery discovery, boolean isRetrying, int repeats)
        implements Benchmark {
    private static final int PROVIDERS = 2;
    private static final int CALLS_PER_SECOND = 200;

    @Override
    public List<Row> run() {
        return List.of(restart(true), restart(false));
    }

    /**
     * Restarts the instances in one of the two ways.
     *
     * @param isCareful whether the next instance stops only after the new one gets calls. If not,
     *     it stops as soon as the new one is ready, as in most deployment scripts.
     */
    public Row restart(boolean isCareful) {
        int restarts = PROVIDERS * Benchmark.repeats(repeats);
        try (CallTest test = new CallTest(discovery, isRetrying, PROVIDERS, CALLS_PER_SECOND)) {
            long start = System.nanoTime();
            for (int i = 0; i < restarts; i++) {
                test.oldestProvider().process().terminate();
                AppProcess provider = test.replaceOldestProvider();
                if (isCareful) {
                    test.awaitFirstCall(provider);
                }
            }
            CallResults calls = test.callsSince(start);
            System.out.println(discovery + ": " + calls);
            return Row.of(
                    "%d restarts among %d instances at %d calls/s%s, each as soon as the last new one %s: failed calls"
                            .formatted(
                                    restarts,
                                    PROVIDERS,
                                    CALLS_PER_SECOND,
                                    isRetrying ? " with one retry" : "",
                                    isCareful ? "gets calls" : "is ready"),
                    "%,d of %,d",
                    calls.failed(),
                    calls.calls().size());
        }
    }
}
