package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;

import org.jspecify.annotations.Nullable;

/**
 * The lease of one Eureka client at this bridge, with its registration and probe results. Times are
 * seconds of the {@link LeaseClock}.
 */
public final class Lease {
    /**
     * The minimum time for which a lease stays valid when it is extended without a heartbeat. The
     * client may still be sending its heartbeats to another bridge or Eureka server, and needs time
     * to switch to this bridge.
     */
    static final long GRACE_SECONDS = 90;

    /** The longest lease. A client that asks for more gets this. */
    static final long MAX_SECONDS = 3600;

    /**
     * For an application that uses both Eureka and gossip, how long its Eureka registration stays
     * hidden after its gossip node has left. This gives the application time to finish shutting
     * down.
     */
    static final long STOP_SECONDS = 30;

    /**
     * The minimum time for which a bridge announces an instance as expired or unreachable before
     * dropping it, so that other nodes can react.
     */
    static final long SETTLE_SECONDS = 2;

    /**
     * The metadata key of an id that is the same in an application's Eureka and gossip
     * registrations.
     */
    private static final String GOSSIP_ID = "gossip-id";

    final PortState port = new PortState();
    final String ip;

    /**
     * The state in which this bridge announces the instance to the cluster, or null if it does not
     * announce the instance.
     */
    @Nullable Holding holding;

    /**
     * Whether the instance is hidden from the cluster until its Eureka client makes contact or a
     * probe of its port succeeds. The lease is kept rather than deleted, so that a status set by an
     * operator survives a restart of the client.
     */
    boolean isDormant;

    /**
     * Whether the registration was copied from an existing Eureka server, and the client has not
     * contacted this bridge itself.
     */
    boolean isOnlyCopied;

    boolean isEnded;

    /** The hash of the token that the client last sent to this bridge, or an empty string. */
    String credential = "";

    private Instance packed;
    private long durationSeconds;
    private long endSeconds;

    /**
     * The time until which the lease cannot expire, even without heartbeats. See {@link #preserve}.
     */
    private long preservedSeconds;

    /**
     * When {@link #holding}, the state that is announced for the instance, last changed. The time
     * is in seconds, as measured by the registry's {@code LeaseClock}.
     */
    private long changedSeconds;

    /**
     * When the Eureka client was last seen to be a gossip member as well, or null if it is not a
     * member.
     */
    private @Nullable Long memberSeconds;

    Lease(EurekaRegistration registration, Instance packed) {
        this.packed = packed;
        ip = registration.get(EurekaField.IP);
        durationSeconds = duration(registration);
    }

    private static long duration(EurekaRegistration registration) {
        return Math.max(1, Math.min(MAX_SECONDS, registration.number(EurekaField.LEASE_SECONDS)));
    }

    /** Returns the instance in its catalog form, with the Eureka fields encoded in its metadata. */
    public Instance instance() {
        return packed;
    }

    public void setCredential(String credential) {
        this.credential = credential;
    }

    void update(EurekaRegistration registration, Instance next) {
        if (!gossipId(next).equals(gossipId(packed))) {
            // The "gossip-id" metadata entry has changed, so the application has restarted. Forget
            // that it was a gossip member, because the new process may not run a gossip node.
            memberSeconds = null;
        }
        packed = next;
        durationSeconds = duration(registration);
    }

    /** Records a heartbeat or a registration. */
    void renew(long now) {
        endSeconds = now + durationSeconds;
        port.heard();
        isDormant = false;
        if (memberSeconds != null && now - memberSeconds > STOP_SECONDS) {
            // The application's gossip node has been gone for a while, but Eureka heartbeats still
            // arrive. Treat the application as a plain Eureka client from now on.
            memberSeconds = null;
        }
    }

    /**
     * Extends the lease without a heartbeat. A client that still sends its heartbeats to another
     * bridge or Eureka server thus has time to switch to this bridge.
     */
    void extend(long now) {
        endSeconds = now + Math.max(durationSeconds, GRACE_SECONDS);
    }

    /**
     * Keeps the lease from expiring for one more lease duration. This is used while missing
     * heartbeats are probably not the client's fault, for example during a network outage.
     */
    void preserve(long now) {
        preservedSeconds = now + durationSeconds;
    }

    boolean isListed() {
        return holding != null;
    }

    boolean isExpired() {
        return holding == Holding.EXPIRED;
    }

    /** Returns whether the client has sent no heartbeat for two thirds of its lease. */
    boolean isOverdue(long now) {
        return now > endSeconds + 1 - durationSeconds / 3;
    }

    /**
     * Returns whether the lease has expired. As in a Eureka server, that takes twice the lease
     * duration.
     */
    boolean hasRunOut(long now) {
        // Add one second, because the lease clock is rounded down.
        return now > Math.max(preservedSeconds, endSeconds + durationSeconds) + 1;
    }

    /**
     * Returns the state in which the instance should be announced, given its heartbeats and probes,
     * or null if it should not be announced.
     */
    @Nullable Holding wanted(long now) {
        if (isMember() || isDormant) {
            return null;
        }
        if (port.verdict != PortState.Verdict.NONE) {
            return Holding.UNREACHABLE;
        }
        if (hasRunOut(now)) {
            return Holding.EXPIRED;
        }
        return isOverdue(now) ? Holding.OVERDUE : Holding.ELSEWHERE;
    }

    void heldAs(@Nullable Holding next, long now) {
        holding = next;
        changedSeconds = now;
    }

    /**
     * Returns whether the other nodes have had time to react to the last change of the instance's
     * announced state.
     */
    boolean isSettled(long now) {
        return now - changedSeconds > SETTLE_SECONDS;
    }

    void seenAsMember(long now) {
        memberSeconds = now;
    }

    boolean isMember() {
        return memberSeconds != null;
    }

    /**
     * Returns whether the given instance, which was registered through gossip, is the same
     * application as this Eureka client. That is assumed if both have the same instance id, the
     * same host and port, or the same {@link #GOSSIP_ID} metadata value.
     */
    boolean isSameAs(Instance own) {
        boolean isSameHost = own.host().equalsIgnoreCase(packed.host()) || own.host().equals(ip);
        return own.id().equals(packed.id())
                || isSameHost && own.port() == packed.port() && own.port() != 0
                || hasGossipIdOf(own);
    }

    boolean hasGossipId() {
        return !gossipId(packed).isEmpty();
    }

    boolean hasGossipIdOf(Instance own) {
        return hasGossipId() && gossipId(packed).equals(gossipId(own));
    }

    private static String gossipId(Instance instance) {
        return instance.metadata().getOrDefault(GOSSIP_ID, "");
    }

    /**
     * Returns whether another instance has the same host name, port and IP address. Host name and
     * port are not enough, because all instances behind a proxy may register those of the proxy.
     */
    boolean hasAddressOf(Instance other) {
        return other.port() == packed.port()
                && other.host().equalsIgnoreCase(packed.host())
                && EurekaRegistration.unpack(other).get(EurekaField.IP).equals(ip);
    }
}
