package io.gossipdiscovery.internal.balancer;

/**
 * A request in progress to a service instance, whose outcome must be reported to the {@link Caller}
 * through one of the {@code end} methods. The outcome may be reported on any thread, and only the
 * first report counts. A call that never ends stops counting as running after 10 seconds, or after
 * ten times the usual duration of a call if that is longer.
 *
 * @param <T> the type that describes an instance
 */
public final class Call<T> {
    private final Caller<T> caller;
    private final T instance;

    final InstanceRecord record;
    final long startNanos;
    final boolean isPinned;

    /**
     * Whether the call still counts as running. This field and the next are guarded by the lock of
     * the {@link Caller}.
     */
    boolean isRunning = true;

    boolean hasEnded;

    Call(Caller<T> caller, T instance, InstanceRecord record, long startNanos) {
        this.caller = caller;
        this.instance = instance;
        this.record = record;
        this.startNanos = startNanos;
        this.isPinned = record.isPinned;
    }

    /** Returns the instance to which the call goes. */
    public T instance() {
        return instance;
    }

    /** Reports how the call has ended. */
    public void end(Outcome outcome, long nowNanos) {
        caller.end(this, outcome, null, nowNanos);
    }

    /**
     * Reports that the call could not connect, or has lost its connection. The instance is
     * immediately ejected from load balancing, until a {@link Caller.Check} can connect to it.
     */
    public void end(ConnectionFailure failure, long nowNanos) {
        Outcome outcome = failure == ConnectionFailure.TIMED_OUT ? Outcome.TIMEOUT : Outcome.ERROR;
        caller.end(this, outcome, failure, nowNanos);
    }
}
