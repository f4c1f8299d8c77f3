package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.calls.Call;
import java.util.concurrent.TimeUnit;

/**
 * Rates the health of an instance from 0 to 1. If the preferred instances have low scores, calls
 * move to instances of lower priority, or to the fallback. The score is an absolute
 * measure, whereas the core's balancer compares an instance with the service's other instances.
 * Not thread-safe.
 *
 * <p>The score drops to 0 if most calls fail. It recovers gradually (slow start), so that a cold
 * JVM does not get all calls at once. Each time the instance fails again, the recovery is slower.
 */
final class HealthScore {
    /** The failure rate is an exponentially weighted moving average (EWMA) over about this many calls. */
    private static final double WINDOW = 10;

    /** Above this failure rate, an instance is failing. Seven failures in a row reach it. */
    private static final double FAILING_RATE = 0.5;

    /** Below this failure rate, an instance has recovered. */
    static final double RECOVERED_RATE = 0.25;

    /**
     * Prevents a failover to instances that answer calls without serving them, for example with
     * HTTP 404. The fraction of such calls is the unserved rate. The rate of the failover instances
     * may exceed that of the original instances by at most this amount.
     */
    static final double MAX_EXTRA_UNSERVED_RATE = 0.5;

    /** The health score with which a recovered instance starts, before it ramps up to 1. */
    private static final double FIRST_VALUE = 0.05;

    /**
     * The initial duration of the slow start after a recovery. It doubles each time the instance fails again soon
     * afterwards (exponential backoff).
     */
    private static final long FIRST_RAMP_NANOS = TimeUnit.SECONDS.toNanos(20);

    /**
     * The maximum duration of the slow start, during which a recovered instance gradually gets its
     * full share of calls back.
     */
    private static final long MAX_RAMP_NANOS = TimeUnit.MINUTES.toNanos(5);

    /**
     * A recovered instance regains its traffic gradually (slow start). If it fails and recovers
     * again within this time, the slow start takes twice as long as before, up to {@link
     * #MAX_RAMP_NANOS}.
     */
    private static final long RELAPSE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private double failureRate;

    /**
     * The fraction of the instance's non-error responses that did not serve the request, such as
     * HTTP 404.
     */
    private double unservedRate;

    private boolean isFailing;
    private long rampStartNanos;

    /** The duration of the current slow start, or zero if the instance has never needed one. */
    private long rampNanos;

    double at(long nowNanos) {
        if (isFailing) {
            return 0;
        }
        long elapsed = Math.max(0, nowNanos - rampStartNanos);
        return elapsed >= rampNanos ? 1 : Math.max(FIRST_VALUE, (double) elapsed / rampNanos);
    }

    double unservedRate() {
        return unservedRate;
    }

    /**
     * Returns whether so many recent calls have failed, or got a redirect or a client error such as 404, that the
     * instance needs trial calls to show that it has recovered.
     */
    boolean needsTrial() {
        return failureRate >= RECOVERED_RATE || unservedRate > MAX_EXTRA_UNSERVED_RATE;
    }

    /** Updates the rates with a call. */
    void add(Call.End end, long faultsInARow, long nowNanos) {
        Outcome outcome = end.outcome();
        boolean isAnswer = end.failure() == null && !outcome.isUnanswered();
        if (end.hasReturned()) {
            restart(nowNanos);
        } else if (!end.wasEjected() && outcome != Outcome.ABANDONED) {
            // An ejection keeps the calls away, so its failed trials need not lower the score too.
            addFaults(faultsInARow, nowNanos);
        }
        if (isAnswer && !outcome.isFault()) {
            unservedRate += ((outcome.isDeclined() ? 1 : 0) - unservedRate) / WINDOW;
        }
    }

    double failureRate() {
        return failureRate;
    }

    /**
     * Updates the failure rate with the outcome of a call. If many calls in a row have failed in
     * this instance's service, a single failure marks the instance as failing. This lets calls fail
     * over from a large service without waiting for each of its instances to fail several times.
     *
     * @param faultsInARow the number of consecutive failed calls to instances with the same API
     *     version, including this call, or 0 if this call did
     *     not fail
     */
    private void addFaults(long faultsInARow, long nowNanos) {
        failureRate += ((faultsInARow > 0 ? 1 : 0) - failureRate) / WINDOW;
        double rateOfSeries = faultsInARow > 1 ? 1 - Math.pow(1 - 1 / WINDOW, faultsInARow) : 0;
        if (rateOfSeries > FAILING_RATE) {
            failureRate = Math.max(failureRate, rateOfSeries);
        }
        if (failureRate > FAILING_RATE) {
            isFailing = true;
        } else if (isFailing && failureRate < RECOVERED_RATE) {
            restart(nowNanos);
        }
    }

    /** Begins a slow start, in which the score rises again from {@link #FIRST_VALUE}. */
    void restart(long nowNanos) {
        boolean isRelapse = rampNanos > 0 && nowNanos - rampStartNanos < RELAPSE_NANOS;
        rampNanos = isRelapse ? Math.min(2 * rampNanos, MAX_RAMP_NANOS) : FIRST_RAMP_NANOS;
        rampStartNanos = nowNanos;
        if (isFailing) {
            isFailing = false;
            failureRate = Math.min(failureRate, RECOVERED_RATE);
        }
    }
}
