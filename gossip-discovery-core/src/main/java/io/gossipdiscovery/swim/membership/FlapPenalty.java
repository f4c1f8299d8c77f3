package io.gossipdiscovery.swim.membership;

import io.gossipdiscovery.swim.runtime.Timers;

import java.util.concurrent.TimeUnit;

/**
 * Counts how often a member comes back after it was dead, or restarts without leaving. Callers
 * avoid a flapping member as they avoid a suspect.
 *
 * @param limit number of comebacks or restarts at which the member counts as flapping
 * @param end timer that removes the penalty; reset by each comeback or restart
 */
record FlapPenalty(int returns, int limit, Timers.Timer end) {
    /** The penalty expires after this time without a comeback or restart. */
    static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(60);

    boolean isFlapping() {
        return returns >= limit;
    }
}
