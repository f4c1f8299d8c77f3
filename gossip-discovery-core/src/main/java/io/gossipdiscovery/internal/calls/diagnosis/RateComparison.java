package io.gossipdiscovery.internal.calls.diagnosis;

import io.gossipdiscovery.internal.calls.balancer.CallCounts;
import io.gossipdiscovery.internal.calls.balancer.CallSeries;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** A rate of bad calls, and the baseline with which a {@link CanaryCheck} compares it. */
record RateComparison(BadCallRate actual, BadCallRate baseline) {

    /** Fewer bad calls than this are never held against a version. */
    private static final int MIN_BAD_CALLS = 3;

    /**
     * The shortest part of a version's lifetime that is judged by itself. Requests are counted when they end, so just
     * after a common outage, a slower version still reports errors while the others have recovered.
     */
    private static final int MIN_PERIOD_SECONDS = 10;

    /** The statuses whose rates are compared. */
    enum Status {
        ERROR("errors", 5, CallCounts::errors, 0.002),
        CLIENT_ERROR("client errors", 4, CallCounts::clientErrors, 0.05),
        REDIRECT("redirects", 3, CallCounts::redirects, 0.05);

        final String text;
        final int firstDigit;
        private final ToLongFunction<CallCounts> count;

        /** By how much the rate may exceed its baseline without being an excess. */
        private final double margin;

        Status(String text, int firstDigit, ToLongFunction<CallCounts> count, double margin) {
            this.text = text;
            this.firstDigit = firstDigit;
            this.count = count;
            this.margin = margin;
        }

        /** Returns the comparison if it shows an excess. */
        Optional<RateComparison> excess(CallCounts actual, CallCounts baseline) {
            return Optional.of(of(
                            count.applyAsLong(actual), actual.calls(), count.applyAsLong(baseline), baseline.calls()))
                    .filter(it -> it.isExcess(margin));
        }

        /**
         * Returns the longest period up to now that shows harm, so that earlier successes cannot hide
         * a fault. Otherwise, returns the excess of the whole time back to an age in seconds.
         */
        Optional<RateComparison> excess(CallSeries actual, CallSeries baseline, int age) {
            return actual.buckets().stream()
                    .map(it -> Math.min(Math.max(it.toAge(), MIN_PERIOD_SECONDS), age))
                    .flatMap(it -> excess(actual.between(0, it), baseline.between(0, it)).stream())
                    .filter(RateComparison::isHarm)
                    .reduce((shorter, longer) -> longer)
                    .or(() -> excess(actual.between(0, age), baseline.between(0, age)));
        }
    }

    static RateComparison of(long bad, long calls, long baselineBad, long baselineCalls) {
        return new RateComparison(
                new BadCallRate(bad, calls, bad, calls, 0, 0),
                new BadCallRate(baselineBad, baselineCalls, baselineBad, baselineCalls, 0, 0));
    }

    /** Returns whether the rate has doubled and has risen by 5 percentage points, beyond chance. */
    boolean isHarm() {
        return exceeds(2, 0.05, BadCallRate.SIGNIFICANT);
    }

    /** Returns whether the rate has risen by a quarter and by a margin, and probably not by chance. */
    boolean isExcess(double margin) {
        return exceeds(1.25, margin, BadCallRate.LIKELY);
    }

    private boolean exceeds(double factor, double margin, double evidence) {
        return actual.bad() >= MIN_BAD_CALLS
                && actual.value() > Math.max(factor * baseline.value(), baseline.value() + margin)
                && actual.evidenceAbove(baseline) > evidence;
    }

    String counts() {
        return actual.counts() + ", compared with " + baseline.counts();
    }
}
