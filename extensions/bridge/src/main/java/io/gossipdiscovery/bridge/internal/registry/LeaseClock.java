package io.gossipdiscovery.bridge.internal.registry;

import java.util.concurrent.TimeUnit;

/** The time of leases. It stands still while heartbeats may be unable to reach the bridge. */
final class LeaseClock {
    /** Maximum time that counts between two ticks. In the rest, the process was paused. */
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

    /** Returns the whole seconds that have counted. */
    long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(elapsedNanos);
    }
}
