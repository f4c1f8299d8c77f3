package io.gossipdiscovery.routing;

import java.util.concurrent.TimeUnit;

/**
 * A count of calls in which old ones fade. Immutable.
 *
 * @param count the count at the time of the latest call; 0 if there was none
 * @param lastNanos when the latest call started
 */
record RecentCalls(double count, long lastNanos) {
    static final RecentCalls NONE = new RecentCalls(0, 0);

    /** In this time, the weight of a call falls to 1/e. */
    private static final double FADE_NANOS = TimeUnit.SECONDS.toNanos(10);

    RecentCalls plusOne(long nowNanos) {
        return new RecentCalls(at(nowNanos) + 1, nowNanos);
    }

    double at(long nowNanos) {
        return count * Math.exp(-Math.max(0, nowNanos - lastNanos) / FADE_NANOS);
    }

    boolean hasOneWithin(long nanos, long nowNanos) {
        return count > 0 && nowNanos - lastNanos < nanos;
    }
}
