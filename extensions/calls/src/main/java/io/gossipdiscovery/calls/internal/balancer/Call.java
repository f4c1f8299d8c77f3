package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.internal.report.calls.ConnectionFailure;

/**
 * A request in progress, whose outcome must be reported through one of the {@code end} methods.
 *
 * <p>The outcome may be reported on any thread, and only the first report counts. A call that never
 * ends stops counting as running after 10 seconds, or after ten times the usual duration of a call
 * if that is longer.
 *
 * @param <T> the type that describes an instance
 */
public final class Call<T> {
    private final Balancer<T> balancer;
    private final T instance;

    final TrackedInstance record;
    final CallWindow.Period startSecond;
    final long startNanos;
    boolean hasEnded;

    Call(Balancer<T> balancer, T instance, TrackedInstance record, CallWindow.Period startSecond, long startNanos) {
        this.balancer = balancer;
        this.instance = instance;
        this.record = record;
        this.startSecond = startSecond;
        this.startNanos = startNanos;
    }

    public T instance() {
        return instance;
    }

    /** Reports how the call has ended. */
    public void end(Outcome outcome, long nowNanos) {
        balancer.ended(this, outcome, null, nowNanos);
    }

    /**
     * Reports that the call could not connect, or has lost its connection. The instance is
     * immediately ejected from load balancing, until a check can connect to it.
     */
    public void end(ConnectionFailure failure, long nowNanos) {
        Outcome outcome = failure == ConnectionFailure.TIMED_OUT ? Outcome.TIMEOUT : Outcome.ERROR;
        balancer.ended(this, outcome, failure, nowNanos);
    }
}
