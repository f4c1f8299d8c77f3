package io.gossipdiscovery.internal.balancer;

/**
 * Limits the <em>extra</em> calls that run on an instance, which are those that it takes over from its siblings. It
 * never restricts the instance's own turns. As in TCP Vegas, the limit grows while answers are about as quick as they
 * are without extra calls, and falls otherwise. Not thread-safe.
 */
final class ConcurrencyLimit {
    /** The limit grows while answers take less than this multiple of the baseline, or less than the grace of 100 ms. */
    private static final double ROOM_FACTOR = 1.5;

    /**
     * For the limit to grow, answers must also take less than this share of the timeout. The baseline alone is not
     * safe, because it may have been measured during a cold start, or during an overload that other callers have
     * caused.
     */
    private static final double TIMEOUT_SHARE = 1 / 3.0;

    /**
     * Answers within this multiple of the lowest baseline are exempt from {@link #TIMEOUT_SHARE}. Otherwise, a service
     * with a short timeout would never have room.
     */
    private static final double BEST_FACTOR = 1.1;

    /** The limit stays near this multiple of the running extra calls, because nothing shows that more would fit. */
    private static final int MAX_GROWTH = 3;

    /** After the last extra call, this many successes let the queue drain. As many further ones give a new baseline. */
    private static final int DRAIN_SUCCESSES = 15;

    /** The calls that wait and are not late yet. */
    int running;

    private int extra;
    private double limit = 1;
    private boolean hadExtra;

    /** The successes since an extra call last ran, and their average duration once the queue has drained. */
    private long calmSuccesses;

    private double calmNanos;

    /** The average duration of a success without extra calls, or 0 if there was none. */
    private double baselineNanos;

    /** The lowest baseline that has covered enough successes, or 0 if none has. */
    private double bestNanos;

    boolean hasRoom() {
        return extra < limit;
    }

    void started(TimedCall call) {
        running++;
        if (call.isExtra) {
            extra++;
            hadExtra = true;
            calmSuccesses = 0;
        }
    }

    void stopped(TimedCall call) {
        running--;
        extra -= call.isExtra ? 1 : 0;
    }

    /** Updates the baseline. If the instance stays slow without extra calls, they were not the cause, so it rises. */
    void succeeded(double durationNanos) {
        calmSuccesses = extra > 0 ? 0 : calmSuccesses + 1;
        long samples = calmSuccesses - (hadExtra ? DRAIN_SUCCESSES : 0);
        if (samples > 0) {
            calmNanos += (durationNanos - calmNanos) / Math.min(samples, TrackedInstance.WINDOW);
        }
        if (isCalm()) {
            baselineNanos = calmNanos;
        }
        if (samples >= DRAIN_SUCCESSES) {
            bestNanos = bestNanos == 0 ? calmNanos : Math.min(bestNanos, calmNanos);
        }
    }

    private boolean isCalm() {
        return !hadExtra || calmSuccesses >= 2L * DRAIN_SUCCESSES;
    }

    /** Changes the limit by up to one call, according to the duration of a success, which is infinite for a timeout. */
    void adapt(double durationNanos, Siblings siblings) {
        double baseline = baselineNanos > 0 ? baselineNanos : siblings.usualNanos;
        double safe = Math.max(TIMEOUT_SHARE * siblings.timeoutNanos, BEST_FACTOR * bestNanos);
        double target = Math.max(Siblings.GRACE_NANOS, Math.min(ROOM_FACTOR * baseline, safe));
        // A quick instance shows an overload at once, so it may begin with several extra calls.
        int first = baseline < Siblings.GRACE_NANOS ? MAX_GROWTH : 1;
        double proven = Math.max(isCalm() ? 0 : limit, MAX_GROWTH * extra + first);
        limit = Math.max(0, Math.min(limit + Math.max(-1, 1 - durationNanos / target), proven));
    }
}
