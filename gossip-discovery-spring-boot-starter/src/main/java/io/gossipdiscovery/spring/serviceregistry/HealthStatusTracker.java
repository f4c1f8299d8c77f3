package io.gossipdiscovery.spring.serviceregistry;

import io.gossipdiscovery.model.InstanceStatus;

/**
 * Derives the status of an instance from a health check that runs periodically. A check that fails
 * is repeated after a second, so that the instance gets calls as soon as it is healthy. Otherwise,
 * a platform whose own probe has passed could stop the old instances too early.
 *
 * <p>When the check starts to fail, the instance is {@code DRAINING} for a grace period. Callers
 * then prefer other instances, but can still use this one as a last resort. A short outage of a
 * shared database therefore does not remove all instances.
 *
 * <p>Time is counted in ticks, so a pause of the process does not use up the grace period. Not
 * thread-safe.
 */
final class HealthStatusTracker {

    /**
     * The timeout of a health check in seconds. A later result is ignored, and the next check
     * starts.
     */
    static final int TIMEOUT_SECONDS = 5;

    /**
     * The grace period for an instance whose health check fails, in seconds since its last
     * successful result expired. During this period, the instance is DRAINING and is called only as
     * a last resort. Afterwards, it gets no calls.
     */
    static final int GRACE_SECONDS = 10;

    /**
     * The grace period for an instance whose health checks hang instead of failing, in seconds
     * since its last successful result expired. It allows for five consecutive timeouts.
     * Afterwards, the instance is reported as DOWN.
     */
    static final int HANGING_GRACE_SECONDS = 5 * TIMEOUT_SECONDS;

    private final long intervalSeconds;
    private long seconds = GRACE_SECONDS;
    private long nextCheckAt;
    private long healthyUntil;
    private InstanceStatus latest = InstanceStatus.STARTING;

    HealthStatusTracker(long intervalSeconds) {
        this.intervalSeconds = intervalSeconds;
    }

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
            nextCheckAt = seconds + intervalSeconds;
            healthyUntil = nextCheckAt - 1;
        }
    }

    InstanceStatus status() {
        if (seconds - healthyUntil < GRACE_SECONDS) {
            return latest == InstanceStatus.UP ? InstanceStatus.UP : InstanceStatus.DRAINING;
        }
        if (latest != InstanceStatus.UP) {
            return latest;
        }
        return seconds - healthyUntil < HANGING_GRACE_SECONDS ? InstanceStatus.DRAINING : InstanceStatus.DOWN;
    }
}
