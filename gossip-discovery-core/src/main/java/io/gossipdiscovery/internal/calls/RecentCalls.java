package io.gossipdiscovery.internal.calls;

import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;

/** The outcomes of the latest calls to an instance, from which reports quote. Nothing here affects a pick. */
final class RecentCalls {
    private static final int SIZE = 20;

    private int calls;

    /**
     * This field and the next two have one bit for each call, with the latest call in the lowest bit. They mark the calls
     * that were unsuccessful, unserved (for example with status 404) and slow, respectively.
     */
    private int failedBits;

    private int unservedBits;
    private int slowBits;

    void add(boolean isSuccess, boolean isUnserved, boolean isSlow) {
        int mask = (1 << SIZE) - 1;
        failedBits = (failedBits << 1 | (isSuccess ? 0 : 1)) & mask;
        unservedBits = (unservedBits << 1 | (isUnserved ? 1 : 0)) & mask;
        slowBits = (slowBits << 1 | (isSlow ? 1 : 0)) & mask;
        calls = Math.min(calls + 1, SIZE);
    }

    int calls() {
        return calls;
    }

    int failures() {
        return Integer.bitCount(failedBits & ~unservedBits);
    }

    InstanceFault commonestFault() {
        int slow = Integer.bitCount(slowBits);
        if (slow <= Integer.bitCount(failedBits & ~slowBits)) {
            return InstanceFault.FAILING_OUTLIER;
        }
        return 2 * Integer.bitCount(slowBits & failedBits) >= slow
                ? InstanceFault.TIMEOUT_OUTLIER
                : InstanceFault.SLOW_OUTLIER;
    }

    /** Explains why the instance is an outlier. */
    String compareWith(List<RecentCalls> siblings, boolean isSlow, double slowNanos) {
        ToIntFunction<RecentCalls> bad = it -> Integer.bitCount(isSlow ? it.slowBits : it.failedBits);
        return "%d of its last %d calls %s; on the others, %d of %d"
                .formatted(
                        bad.applyAsInt(this),
                        calls,
                        isSlow
                                ? "took longer than " + text(slowNanos) + " or timed out"
                                : "got an error, a 4xx or a redirect",
                        siblings.stream().mapToInt(bad).sum(),
                        siblings.stream().mapToInt(RecentCalls::calls).sum());
    }

    /** Explains why the instance is no longer an outlier. */
    String whyNoOutlier() {
        return failures() > calls / 2
                ? "%d of its last %d calls have still failed, but no other instance does better"
                        .formatted(failures(), calls)
                : "it answers like the others";
    }

    private static String text(double nanos) {
        long millis = Math.max(1, Math.round(nanos / 1e6));
        return millis < 1000 ? millis + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1e3);
    }
}
