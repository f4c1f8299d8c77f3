package io.gossipdiscovery.internal.balancer;

import io.gossipdiscovery.internal.balancer.PriorityLevel.Member;

/**
 * One request to an instance, from the pick to its outcome. A pick that leads to no request is
 * simply dropped.
 *
 * <p>The outcome may be reported on any thread, and only the first report after the start counts. A
 * call that never ends stops counting as running after 10 seconds, or after ten times the usual
 * duration of a call if that is longer.
 *
 * @param <T> the type that describes an instance
 */
public final class Call<T> {
    private final Balancer<T> balancer;
    private final T instance;

    final InstanceRecord record;

    /** Whether the application's routing rules, such as sticky sessions, left no other instance. */
    final boolean isPinned;

    long startNanos;

    /** Whether the call has started, and its outcome has not been reported. */
    boolean isOpen;

    Call(Balancer<T> balancer, Member<T> chosen, boolean isPinned) {
        this.balancer = balancer;
        this.instance = chosen.candidate().instance();
        this.record = chosen.record();
        this.isPinned = isPinned;
    }

    public T instance() {
        return instance;
    }

    /** Reports that the request is being sent, and returns this call. Report that only once. */
    public Call<T> start(long nowNanos) {
        balancer.started(this, nowNanos);
        return this;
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
