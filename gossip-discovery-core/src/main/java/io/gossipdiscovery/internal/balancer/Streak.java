package io.gossipdiscovery.internal.balancer;

import java.time.Duration;

/**
 * The latest calls of one load balancer to a service, if most of them have gone wrong. Times are
 * ages in milliseconds, because the clocks of the nodes differ.
 *
 * @param length by how many the calls that went wrong outnumber the others, or zero if calls work
 * @param symptom how the latest of them went wrong
 * @param beganMillis the time since the first of them started
 * @param workedMillis the time since calls last succeeded in the usual time, or {@link #NEVER}.
 *     Before a streak of failures, only a series of successes counts
 */
public record Streak(long length, Symptom symptom, long beganMillis, long workedMillis) {
    /** An age that no process reaches. */
    public static final long NEVER = Duration.ofDays(20 * 365).toMillis();

    /** Says neither that calls work nor that they fail. */
    public static final Streak UNKNOWN = new Streak(0, Symptom.ERROR, 0, NEVER);

    /** The fewest failures that say something. A circuit breaker may allow no more. */
    public static final int MIN_LENGTH = 3;

    /** A streak that ends sooner is a glitch, such as the calls in flight to a killed instance. */
    public static final long MIN_MILLIS = 2_000;

    /** A busy route has shorter streaks by chance, but those end within {@link #SHORT_MILLIS}. */
    private static final int CERTAIN_LENGTH = 5;

    private static final long SHORT_MILLIS = 8_000;

    /** Returns whether a streak of this length and age is neither chance nor a glitch. */
    public static boolean isConclusive(long length, long beganMillis) {
        return length >= MIN_LENGTH
                && beganMillis >= (length >= CERTAIN_LENGTH ? MIN_MILLIS : SHORT_MILLIS);
    }

    Streak madeConclusive() {
        return isFailing()
                ? this
                : new Streak(
                        CERTAIN_LENGTH, symptom, Math.max(beganMillis, MIN_MILLIS), workedMillis);
    }

    public boolean hasWorked() {
        return workedMillis < NEVER;
    }

    public boolean isFailing() {
        return symptom != Symptom.SLOW && isConclusive(length, beganMillis);
    }

    /** Returns the streak that stands for two load balancers of one service. */
    public Streak worse(Streak other) {
        if (isFailing() != other.isFailing()) {
            return isFailing() ? this : other;
        }
        return workedMillis <= other.workedMillis ? this : other;
    }
}
