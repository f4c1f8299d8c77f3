package io.gossipdiscovery.internal.balancer;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;

/**
 * Finds the moment at which the calls to a service begin to fail, and at which they work again. It
 * needs only a few calls, because a circuit breaker may allow no more. Not thread-safe.
 *
 * <p>A score rises with each failure and falls with each success, and a streak lasts while the
 * score is positive (Page's cumulative sum). The score decays, so a recovery takes about the same
 * time after an outage of any length.
 */
final class StreakTracker {
    /**
     * How long a streak outlasts the latest call. An open circuit breaker stops the calls, for one
     * minute by default, although they still fail for the application.
     */
    static final long MEMORY_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** The half-life of the score, and the time after a failure in which calls count as failing. */
    private static final long RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * This many successes in a row show that the calls worked before a streak. A service that fails
     * most calls has shorter lucky stretches, whose end is not the time of its fault.
     */
    private static final int CLEAN_SERIES = 10;

    /**
     * A longer pause between calls ends a {@link #CLEAN_SERIES}, because a fault may have caused
     * it.
     */
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private double score;
    private long length;
    private Symptom symptom = Symptom.ERROR;
    private long beganNanos;
    private long failedNanos;
    private long endedNanos;
    private long successesInARow;
    private boolean hasStartedSinceFailure;

    /** One bit for each call, which is set if it has failed. The lowest is the latest call. */
    private int failureBits;

    /** When the latest call started that succeeded in the usual time. */
    private @Nullable Long workedNanos;

    /** The same for the latest {@link #CLEAN_SERIES} before the streak. */
    private @Nullable Long cleanNanos;

    /**
     * When the latest outage ended. Circuit breakers that open and close can make the calls fail
     * again soon afterwards, and the beginning of such a relapse is not the time of a fault.
     */
    private @Nullable Long outageNanos;

    /** The number of calls that have started since one last ended in the usual time. */
    private long waiting;

    private long waitingSinceNanos;

    void started(long nowNanos) {
        hasStartedSinceFailure = true;
        if (waiting++ == 0) {
            waitingSinceNanos = nowNanos;
        }
    }

    /** Records that a call has ended in the usual time, or has failed. */
    void stopWaiting() {
        waiting = 0;
    }

    void failed(Symptom latest, long startNanos, long nowNanos) {
        if (nowNanos - endedNanos > MEMORY_NANOS) {
            length = 0;
            failureBits = 0;
            cleanNanos = null;
        }
        if (length == 0) {
            beganNanos = startNanos;
        }
        symptom = latest;
        failedNanos = nowNanos;
        hasStartedSinceFailure = false;
        successesInARow = 0;
        add(1, nowNanos);
    }

    void succeeded(boolean isPrompt, long startNanos, long nowNanos) {
        if (length > 0 && startNanos - beganNanos < 0 && !hasStartedSinceFailure) {
            // No call has started since the failures, so a circuit breaker may be open. The success
            // of a call that began before them does not show that calls work again.
            return;
        }
        if (nowNanos - endedNanos > PAUSE_NANOS) {
            successesInARow = 0;
        }
        if (length > 0 && at(false, nowNanos).isFailing()) {
            outageNanos = nowNanos;
        }
        add(-1, nowNanos);
        if (isPrompt) {
            workedNanos = startNanos;
            boolean mayRelapse = outageNanos != null && nowNanos - outageNanos < MEMORY_NANOS;
            if (++successesInARow >= CLEAN_SERIES && length == 0 && !mayRelapse) {
                cleanNanos = workedNanos;
            }
        }
    }

    private void add(int change, long nowNanos) {
        double earlier =
                length == 0
                        ? 0
                        : score * Math.pow(0.5, (double) (nowNanos - endedNanos) / RECOVERY_NANOS);
        score = earlier + change;
        length = score > 0 ? length + change : 0;
        endedNanos = nowNanos;
        failureBits = failureBits << 1 | (change > 0 ? 1 : 0);
    }

    /**
     * Returns the current streak.
     *
     * @param isKnownToFail whether a longer series of calls has shown that most of them fail
     */
    Streak at(boolean isKnownToFail, long nowNanos) {
        if (length > 0 && (nowNanos - failedNanos < RECOVERY_NANOS || failuresAmong(2) > 0)) {
            // A circuit breaker opens once half of its latest calls have failed, in whatever order.
            boolean mayHaveOpened =
                    failuresAmong(1) == 1
                            && failuresAmong(2 * Streak.MIN_LENGTH) >= Streak.MIN_LENGTH;
            Streak streak =
                    new Streak(
                            Math.max(length, mayHaveOpened ? Streak.MIN_LENGTH : 0),
                            symptom,
                            age(beganNanos, nowNanos),
                            age(cleanNanos, nowNanos));
            return isKnownToFail ? streak.madeConclusive() : streak;
        }
        long waited = age(waitingSinceNanos, nowNanos);
        return waiting > 0 && waited >= Streak.MIN_MILLIS
                ? new Streak(waiting, Symptom.SLOW, waited, age(workedNanos, nowNanos))
                : new Streak(0, Symptom.ERROR, 0, age(workedNanos, nowNanos));
    }

    private int failuresAmong(int latestCalls) {
        return Integer.bitCount(failureBits & (1 << latestCalls) - 1);
    }

    private static long age(@Nullable Long nanos, long nowNanos) {
        return nanos == null
                ? Streak.NEVER
                : TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - nanos));
    }
}
