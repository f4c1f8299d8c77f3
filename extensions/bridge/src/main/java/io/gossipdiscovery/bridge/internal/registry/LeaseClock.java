package io.gossipdiscovery.bridge.internal.registry;

import java.util.concurrent.TimeUnit;

/**
 * The clock by which leases expire. It stops while heartbeats may be unable to reach the bridge.
 */
final class LeaseClock {
    /**
     * The maximum time by which one tick advances the clock. A longer gap means that the process
     * was paused.
     */
    private static final long MAX_STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long lastNanos;
    private long elapsedNanos;

    LeaseClock(long nowNanos) {
        lastNanos = nowNanos;
    }

    void tick(long nowNanos, boolean isIsolated) {
        elapsedNanos += isIsolated ? 0 : Math.min(MAX_STEP_NANOS, nowNanos - lastNanos);
        lastNanos = nowNanos;
    }

    /** Returns the time for which this clock has run. */
    long millis() {
        return TimeUnit.NANOSECONDS.toMillis(elapsedNanos);
    }
}
