package io.gossipdiscovery.swim.membership;

import io.gossipdiscovery.swim.runtime.Timers;

import java.util.concurrent.TimeUnit;

/**
 * Counts how often a member returns from DEAD or restarts without leaving. A member that does so
 * too often is flapping, and service calls avoid it.
 *
 * @param limit number of comebacks or restarts at which the member counts as flapping
 * @param end timer that removes the penalty; reset by each comeback or restart
 */
record FlapPenalty(int returns, int limit, Timers.Timer end) {
    /** The penalty expires after this time without a restart or a return from DEAD. */
    static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(60);

    boolean isFlapping() {
        return returns >= limit;
    }
}
