package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.model.Instance;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The lease of one Eureka client at this bridge. Times are milliseconds of the {@link LeaseClock}.
 *
 * <p>Each request starts a new lease. It becomes overdue after its duration. As in Eureka, it lasts
 * for a second duration. Eureka then evicts the client on a timer, by default up to a minute later.
 * A bridge waits for a further third of the duration instead, usually the time between two
 * heartbeats.
 */
final class Lease {

    /** The longest duration, in seconds. A client that asks for more gets this. */
    private static final long MAX_SECONDS = 3600;

    enum State {
        RENEWED,
        /** This bridge has not heard from the client for the duration of the lease. */
        OVERDUE,
        /** The client is also a member of the cluster, which lists the instance itself. */
        HIDDEN
    }

    /** The registration in its catalog form, see {@link EurekaRegistration#pack}. */
    final Instance instance;

    State state = State.RENEWED;

    /**
     * The hash of the token that the client last sent, or empty if the client has not contacted
     * this bridge itself.
     */
    Optional<String> credential = Optional.empty();

    /** When the client was last seen to be a member. It applies only in the state HIDDEN. */
    long memberMillis;

    private final long durationMillis;
    private final long silentMillis;
    private final long overdueMillis;
    private long expiryMillis;

    /**
     * Starts a lease.
     *
     * @param minSeconds the duration if the client has asked for a shorter one
     */
    Lease(Instance instance, long minSeconds, long nowMillis) {
        this.instance = instance;
        EurekaRegistration registration = EurekaRegistration.unpack(instance);
        long seconds = registration.number(EurekaField.LEASE_SECONDS);
        durationMillis =
                TimeUnit.SECONDS.toMillis(Math.max(minSeconds, Math.min(MAX_SECONDS, seconds)));
        long renewalMillis =
                TimeUnit.SECONDS.toMillis(
                        Math.min(MAX_SECONDS, registration.number(EurekaField.RENEWAL_SECONDS)));
        silentMillis = nowMillis + Math.max(durationMillis, 3 * renewalMillis) / 2;
        overdueMillis = nowMillis + durationMillis;
        postponeExpiry(overdueMillis);
    }

    Instance.Key key() {
        return instance.key();
    }

    /**
     * Returns whether the client has sent nothing for half its lease, and for at least one and a
     * half intervals of its heartbeats.
     */
    boolean isSilent(long nowMillis) {
        return nowMillis > silentMillis;
    }

    /** Returns whether the duration has passed without a request. */
    boolean isLate(long nowMillis) {
        return nowMillis > overdueMillis;
    }

    /** Gives the lease as much time as it has when it becomes overdue. */
    void postponeExpiry(long nowMillis) {
        expiryMillis = nowMillis + durationMillis + durationMillis / 3;
    }

    boolean hasExpired(long nowMillis) {
        return nowMillis > expiryMillis;
    }
}
