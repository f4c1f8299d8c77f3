package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.model.Instance;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The lease of one Eureka client at this bridge. Times are milliseconds of the {@link LeaseClock}.
 *
 * <pre>
 * registration --> REGISTERED --+
 *                               +-- no heartbeat --> OVERDUE -- no heartbeat --> expired
 * heartbeat -----> RENEWED -----+
 * </pre>
 *
 * <p>A Eureka server expires a lease one duration after a registration, or two durations after a
 * heartbeat. It then evicts the client on a timer, by default up to a minute later. A bridge waits
 * for a further third of the duration instead, which is usually the time between two heartbeats.
 */
final class Lease {

    /** The longest duration, in seconds. A client that asks for more gets this. */
    private static final long MAX_SECONDS = 3600;

    enum State {
        REGISTERED,
        RENEWED,
        /** This bridge has not heard from the client for the duration of the lease. */
        OVERDUE,
        /** The client is also a member of the cluster, which lists the instance itself. */
        HIDDEN
    }

    /** The registration in its catalog form, see {@link EurekaRegistration#pack}. */
    final Instance instance;

    State state;

    /**
     * The hash of the token that the client last sent, or empty if the client has not contacted
     * this bridge itself.
     */
    Optional<String> credential = Optional.empty();

    /** When the client was last seen to be a member. It applies only in the state HIDDEN. */
    long memberMillis;

    private final long durationMillis;
    private final long overdueMillis;
    private long expiryMillis;

    /**
     * Starts a lease.
     *
     * @param state {@code REGISTERED} or {@code RENEWED}
     * @param minSeconds the duration if the client has asked for a shorter one
     */
    Lease(Instance instance, State state, long minSeconds, long nowMillis) {
        this.instance = instance;
        this.state = state;
        long seconds = EurekaRegistration.unpack(instance).number(EurekaField.LEASE_SECONDS);
        durationMillis =
                TimeUnit.SECONDS.toMillis(Math.max(minSeconds, Math.min(MAX_SECONDS, seconds)));
        overdueMillis = nowMillis + durationMillis;
        extend(state == State.RENEWED ? 2 : 1, nowMillis);
    }

    Instance.Key key() {
        return instance.key();
    }

    /** Returns whether the duration has passed without a request. */
    boolean isLate(long nowMillis) {
        return nowMillis > overdueMillis;
    }

    /** Keeps the lease from expiring for this number of durations and a further third of one. */
    void extend(int durations, long nowMillis) {
        expiryMillis =
                Math.max(expiryMillis, nowMillis + durations * durationMillis + durationMillis / 3);
    }

    boolean hasExpired(long nowMillis) {
        return nowMillis > expiryMillis;
    }
}
