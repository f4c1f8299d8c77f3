package io.gossipdiscovery.internal.catalog;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import org.jspecify.annotations.Nullable;

/**
 * Notices when the remaining instances of a service cannot take the calls of those that are passed over. Timeouts show
 * that only when the queues are full, and then all calls fail until the queues have drained. So, as in CoDel, the guard
 * also looks for a standing queue, in which even the quickest answer is late. Not thread-safe.
 */
final class OverloadGuard {
    /** For this time after an instance was passed over, the load of the others counts as raised. */
    private static final long RAISED_NANOS = SECONDS.toNanos(10);

    /** How long nothing is passed over after calls have timed out under a raised load. */
    static final long PAUSE_NANOS = MINUTES.toNanos(1);

    /** An answer is late if it takes this much more than twice the usual latency. */
    private static final long QUEUE_NANOS = MILLISECONDS.toNanos(400);

    /** A queue stands if all answers have been late for this time. The backlog after a pause goes sooner. */
    private static final long STANDING_NANOS = MILLISECONDS.toNanos(500);

    /** The number of answers over which the usual latency is averaged. */
    private static final int AVERAGED = 32;

    private @Nullable Long passedOverNanos;
    private @Nullable Long timedOutNanos;
    private @Nullable Long firstLateNanos;
    /** When a request was last turned away while no instance was passed over, and how many were since. */
    private @Nullable Long usuallyTurnedAwayNanos;

    private int turnedAway;
    private boolean hasQueue;
    private double usualNanos;
    private int samples;

    void passedOver(long nowNanos) {
        passedOverNanos = nowNanos;
    }

    void answered(long latencyNanos, long nowNanos) {
        boolean isRaised = isWithin(passedOverNanos, RAISED_NANOS, nowNanos);
        if (!isRaised) {
            samples = Math.min(samples + 1, AVERAGED);
            usualNanos += (latencyNanos - usualNanos) / samples;
        }
        if (!isRaised || latencyNanos <= 2 * usualNanos + QUEUE_NANOS) {
            firstLateNanos = null;
        } else if (firstLateNanos == null) {
            firstLateNanos = nowNanos;
        }
        hasQueue = firstLateNanos != null && !isWithin(firstLateNanos, STANDING_NANOS, nowNanos);
    }

    /** Records that several calls in a row have timed out at an instance that is not passed over. */
    void timedOut(long nowNanos) {
        if (isWithin(passedOverNanos, RAISED_NANOS, nowNanos)) {
            timedOutNanos = nowNanos;
        }
    }

    /** Records that a remaining instance has answered 429 or 503, which is how one with a limiter shows its overload. */
    void turnedAway(long nowNanos) {
        if (!isWithin(passedOverNanos, RAISED_NANOS, nowNanos)) {
            usuallyTurnedAwayNanos = nowNanos;
            turnedAway = 0;
        } else if (!isWithin(usuallyTurnedAwayNanos, PAUSE_NANOS, nowNanos)
                && ++turnedAway == ServiceAnswers.OVERLOAD_TIMEOUTS) {
            turnedAway = 0;
            timedOutNanos = nowNanos;
        }
    }

    boolean isOverloaded(long nowNanos) {
        return hasQueue || isWithin(timedOutNanos, PAUSE_NANOS, nowNanos);
    }

    private static boolean isWithin(@Nullable Long sinceNanos, long limitNanos, long nowNanos) {
        return sinceNanos != null && nowNanos - sinceNanos < limitNanos;
    }
}
