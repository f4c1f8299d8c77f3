package io.gossipdiscovery.spring.internal.registration;

import io.gossipdiscovery.model.InstanceStatus;

/**
 * Derives the status of an instance from the results of a check that runs once a second.
 *
 * <p>An instance that stops passing is {@code DRAINING} for a grace period. Callers then prefer its
 * siblings at once, but still have it as a last resort. A platform also tolerates a few failed
 * probes, so a short outage of a shared database must not take all instances away.
 *
 * <p>Time is counted in ticks, so a pause of the process does not use up the grace period. Not
 * thread-safe.
 */
final class HealthStatusTracker {

    /**
     * A check that takes this many seconds is given up, whatever its result, and the next one
     * begins.
     */
    static final int TIMEOUT_SECONDS = 5;

    /** The seconds after the last passed check from which the instance gets no calls at all. */
    static final int GRACE_SECONDS = 10;

    /**
     * The grace period, in seconds, if health checks hang. It corresponds to five platform probes
     * that each run into their timeout.
     */
    static final int HANGING_GRACE_SECONDS = 5 * TIMEOUT_SECONDS;

    private long seconds = GRACE_SECONDS;
    private long nextCheckAt;
    private long passedAt;
    private InstanceStatus latest = InstanceStatus.STARTING;

    /** Advances the clock by one second. */
    void tick() {
        seconds++;
    }

    /** Returns whether a check should begin now, and if so, records that it has. */
    boolean startCheck() {
        boolean isDue = seconds >= nextCheckAt;
        if (isDue) {
            nextCheckAt = seconds + TIMEOUT_SECONDS;
        }
        return isDue;
    }

    long now() {
        return seconds;
    }

    /**
     * Records the result of a health check.
     *
     * @param startedAt the value of {@link #now} when the check began
     */
    void add(InstanceStatus result, long startedAt) {
        if (seconds - startedAt >= TIMEOUT_SECONDS) {
            return;
        }
        nextCheckAt = seconds;
        latest = result;
        if (latest == InstanceStatus.UP) {
            passedAt = seconds;
        }
    }

    InstanceStatus status() {
        if (seconds - passedAt < GRACE_SECONDS) {
            return latest == InstanceStatus.UP ? InstanceStatus.UP : InstanceStatus.DRAINING;
        }
        if (latest != InstanceStatus.UP) {
            return latest;
        }
        return seconds - passedAt < HANGING_GRACE_SECONDS
                ? InstanceStatus.DRAINING
                : InstanceStatus.DOWN;
    }
}
