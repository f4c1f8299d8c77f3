package io.gossipdiscovery.internal.calls;

import java.util.concurrent.TimeUnit;

/**
 * Counts events with exponential decay, so that the value reflects roughly the last ten seconds.
 * Not thread-safe.
 */
final class DecayingCounter {
    /** In this time, the weight of an event falls to 1/e. */
    private static final double FADE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private double count;
    private long lastNanos;

    void increment(long nowNanos) {
        count = at(nowNanos) + 1;
        lastNanos = nowNanos;
    }

    double at(long nowNanos) {
        return count == 0 ? 0 : count * Math.exp(-Math.max(0, nowNanos - lastNanos) / FADE_NANOS);
    }
}
