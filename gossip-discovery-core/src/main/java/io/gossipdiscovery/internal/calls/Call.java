package io.gossipdiscovery.internal.calls;

import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.TimedCall;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request in progress. Its end may be reported on any thread, and only the first report counts. A call whose end is
 * never reported simply becomes late.
 *
 * @param <T> the type that describes an instance
 */
public final class Call<T> {
    private final ServiceCalls<T> service;
    private final T instance;
    final CalledInstance record;
    final Listener listener;
    final long startNanos;
    final TimedCall timed;
    boolean hasEnded;

    /** Whether a thread waits for the call, which therefore runs until its end is reported. */
    boolean isBlocking;

    /** Learns how a call has ended. It runs on the reporting thread, without any lock. */
    @FunctionalInterface
    public interface Listener {
        Listener NONE = (end, nowNanos) -> {};

        void ended(End end, long nowNanos);

        /** Returns a listener that calls this one, and then another. */
        default Listener andThen(Listener next) {
            return (end, nowNanos) -> {
                ended(end, nowNanos);
                next.ended(end, nowNanos);
            };
        }

        /** Returns a listener that passes on the event of a call, if it has one. */
        static Listener ofEvents(Consumer<BalancerEvent> consumer) {
            return (end, nowNanos) -> {
                if (end.event != null) {
                    consumer.accept(end.event);
                }
            };
        }
    }

    /**
     * How a call has been judged.
     *
     * @param reported what the client has reported
     * @param outcome the same, except that a timeout or a cancellation is {@code ABANDONED} if no answer was due yet, and
     *     {@code TIMEOUT} otherwise
     * @param wasLate whether the call had become late before it ended
     * @param wasEjected whether the instance was ejected when the call ended
     * @param hasReturned whether the call has ended an ejection that several failures had confirmed
     * @param event what the call has changed that is worth logging, if anything
     */
    public record End(
            Outcome reported,
            Outcome outcome,
            @Nullable ConnectionFailure failure,
            boolean wasLate,
            boolean wasEjected,
            boolean hasReturned,
            @Nullable BalancerEvent event) {}

    Call(
            ServiceCalls<T> service,
            Balancer balancer,
            T instance,
            CalledInstance record,
            Listener listener,
            long startNanos) {
        this.service = service;
        this.instance = instance;
        this.record = record;
        this.listener = listener;
        this.startNanos = startNanos;
        timed = balancer.start(record.tracked, () -> service.outage.becameLate(this), startNanos);
    }

    public T instance() {
        return instance;
    }

    /** Reports how the call has ended. */
    public void end(Outcome outcome, long nowNanos) {
        service.ended(this, outcome, null, nowNanos);
    }

    /** Reports that the call could not connect, which ejects the instance, or that it has lost its connection. */
    public void end(ConnectionFailure failure, long nowNanos) {
        Outcome outcome = failure == ConnectionFailure.TIMED_OUT ? Outcome.TIMEOUT : Outcome.ERROR;
        service.ended(this, outcome, failure, nowNanos);
    }
}
