package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Outcome;
import java.util.OptionalInt;

/** Judges a call that has ended with an exception other than a failed connection. */
public final class ExceptionOutcome {
    private ExceptionOutcome() {}

    /** If the exception is unrelated to I/O, as with a full bulkhead, the instance is not at fault. */
    public static Outcome of(Throwable exception) {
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
