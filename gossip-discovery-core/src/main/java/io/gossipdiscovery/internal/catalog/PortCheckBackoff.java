package io.gossipdiscovery.internal.catalog;

import java.util.concurrent.TimeUnit;

/**
 * The exponential backoff between the checks of one port.
 *
 * <p>A check must not harm the server that it checks. MariaDB, for example, blocks a host after 100 connections
 * without a login. The delay after an accepted connection therefore doubles without a limit. A failed connection costs
 * the server nothing, so failures have a separate, shorter backoff. Not thread-safe.
 *
 * <p>The price is that a node which does not call a service notices late that an unconfirmed instance has stopped.
 */
final class PortCheckBackoff {
    private static final long FIRST_ACCEPTED_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long FIRST_FAILED_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The longest delay after a failure. An unconfirmed instance must be checked again before it expires. */
    private static final long MAX_FAILED_DELAY_NANOS = TimeUnit.MINUTES.toNanos(2);

    private long delayNanos;
    private long nextAcceptedDelayNanos = FIRST_ACCEPTED_DELAY_NANOS;
    private long nextFailedDelayNanos = FIRST_FAILED_DELAY_NANOS;

    /** Returns the time from the start of the latest check to the next one, or 0 before the first check. */
    long delayNanos() {
        return delayNanos;
    }

    /** Returns whether the port has accepted a connection since the last {@link #reset}. */
    boolean hasAccepted() {
        return nextAcceptedDelayNanos > FIRST_ACCEPTED_DELAY_NANOS;
    }

    void reset() {
        nextAcceptedDelayNanos = FIRST_ACCEPTED_DELAY_NANOS;
        nextFailedDelayNanos = FIRST_FAILED_DELAY_NANOS;
    }

    void checkEnded(boolean wasAccepted) {
        if (wasAccepted) {
            delayNanos = nextAcceptedDelayNanos;
            nextAcceptedDelayNanos *= 2;
            nextFailedDelayNanos = FIRST_FAILED_DELAY_NANOS;
        } else {
            delayNanos = nextFailedDelayNanos;
            nextFailedDelayNanos = Math.min(2 * nextFailedDelayNanos, MAX_FAILED_DELAY_NANOS);
        }
    }
}
