package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.calls.internal.balancer.Outcome;
import io.gossipdiscovery.spring.internal.loadbalancer.ClientExceptions;
import java.util.OptionalInt;

/** Judges a call that has ended with an exception other than a failed connection. */
final class ExceptionOutcome {
    private ExceptionOutcome() {}

    /** If the exception is unrelated to I/O, as with a full bulkhead, the instance is not at fault. */
    static Outcome of(Throwable exception) {
        if (ClientExceptions.isCallersFault(exception)) {
            return Outcome.ABANDONED;
        }
        OptionalInt status = ClientExceptions.statusOf(exception);
        if (status.isPresent()) {
            return Outcome.ofHttpStatus(status.getAsInt());
        }
        if (ClientExceptions.isGivenUp(exception)) {
            return Outcome.TIMEOUT;
        }
        return ClientExceptions.isIo(exception) ? Outcome.ERROR : Outcome.ABANDONED;
    }
}
