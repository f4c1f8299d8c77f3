package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.registry.Lease.State;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters.Count;
import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.records.InstanceHostValidator;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Manages the {@linkplain Lease leases} of the Eureka clients at one bridge, and registers their
 * instances with the cluster. It has no clock, does no I/O and is not thread-safe.
 *
 * <p>Heartbeats are not replicated. Instead, each bridge that hears from a client registers a copy
 * of its instance, and releases that copy when its own lease expires. The instance is therefore
 * listed until the last lease has expired. A change or a cancellation at one bridge ends the copies
 * of the others.
 *
 * <p>If the node is stopping or has no room for more instances, an attempted change fails with an
 * {@link HttpStatusException} and has no effect.
 */
public final class Registry {

    /**
     * The minimum duration of a lease that is copied from a Eureka server or taken over from
     * another bridge, in seconds. The client needs time to switch to this bridge.
     */
    private static final long SWITCH_SECONDS = 90;

    /** The minimum duration of any other lease, in seconds. */
    private static final long MIN_SECONDS = 1;

    /**
     * For this many milliseconds after a member has left, requests of its Eureka client do not list
     * it again. The client may still send them while the application stops.
     */
    private static final long STOP_MILLIS = 30_000;

    private static final Logger log = BackgroundLog.getLogger(Registry.class);

    private final ClusterNode node;
    private final ClusterRegistrations cluster;
    private final MemberClients members;
    private final BridgeCounters counters;
    private final ServicePatterns notProbed;
    private final LeaseClock clock;
    private final Map<Instance.Key, Lease> leases = new LinkedHashMap<>();
    private final InstanceQuota quota = new InstanceQuota();

    /** The clients that self-preservation kept from expiring at the last tick. */
    private Set<Instance.Key> preserved = Set.of();

    /**
     * Creates a registry without leases.
     *
     * @param notProbed the services whose ports the nodes must not check while no bridge runs
     */
    public Registry(
            ClusterNode node, BridgeCounters counters, ServicePatterns notProbed, long nowNanos) {
        this.node = node;
        this.counters = counters;
        this.notProbed = notProbed;
        cluster = new ClusterRegistrations(node);
        members = new MemberClients(node);
        clock = new LeaseClock(nowNanos);
    }

    /**
     * Registers a client. As in Eureka, a newer registration and a status override are kept.
     *
     * @param credential the hash of the client's token
     * @throws IllegalArgumentException if the registration is too large, or its host is not allowed
     */
    public void register(EurekaRegistration sent, String credential) {
        EurekaRegistration next = checked(sent);
        requireRoom(next);
        EurekaRegistration earlier = Optional.ofNullable(find(next.key())).orElse(next);
        next = earlier.isNewerThan(next) ? earlier : next.registeredAfter(earlier);
        start(next.pack(), MIN_SECONDS).credential = Optional.of(credential);
    }

    /**
     * Renews a client's lease, also if it has so far been registered only at another bridge.
     *
     * @param dirty the client's {@code lastDirtyTimestamp}, or 0
     * @param credential the hash of the client's token
     * @return the registration, or null if the client must register again
     */
    public @Nullable EurekaRegistration renew(Instance.Key key, long dirty, String credential) {
        Instance known = stored(key);
        if (known == null) {
            return null;
        }
        EurekaRegistration registration = unpack(known);
        if (registration.isOutdated(dirty)) {
            return null;
        }
        start(known, MIN_SECONDS).credential = Optional.of(credential);
        return registration;
    }

    /**
     * Replaces a registration, for example when an operator overrides its status. As in Eureka,
     * that renews the lease.
     *
     * @throws IllegalArgumentException if the registration is too large, or its host is not allowed
     */
    public void change(EurekaRegistration changed) {
        start(checked(changed).pack(), MIN_SECONDS);
    }

    /**
     * Removes an instance from all nodes, which may still list one that this bridge does not know.
     */
    public void cancel(Instance.Key key) {
        cluster.deregister(key);
        leases.remove(key);
    }

    /**
     * Applies a registration that this bridge has fetched from an existing Eureka server, by
     * registering the client or renewing its lease.
     *
     * <p>Eureka may list a stopped client for a long time. A client that was cancelled at a bridge
     * is therefore registered again only if its registration has changed since the previous fetch.
     *
     * @param before the client's registration from the previous fetch, or null
     * @throws IllegalArgumentException if the registration is too large, or its host is not allowed
     */
    public void copy(EurekaRegistration sent, @Nullable Instance before) {
        EurekaRegistration listed = checked(sent);
        Instance known = stored(listed.key());
        long ahead =
                known == null
                        ? 1
                        : listed.number(EurekaField.DIRTY)
                                - unpack(known).number(EurekaField.DIRTY);
        boolean isNews = before == null ? ahead > 0 : ahead >= 0 && !sent.pack().equals(before);
        if (isNews) {
            requireRoom(listed);
            start(listed.pack(), SWITCH_SECONDS);
        } else if (known != null) {
            start(known, SWITCH_SECONDS);
        }
    }

    /**
     * Drops a copied registration that the Eureka server no longer lists, unless the client has
     * contacted this bridge.
     */
    public void endCopy(Instance.Key key) {
        Lease lease = leases.get(key);
        if (lease != null && lease.credential.isEmpty()) {
            release(lease);
        }
    }

    /**
     * Cancels the matching registrations, and returns how many there were.
     *
     * @param isRevoked receives an instance and the hash of the token that its client used. The
     *     hash is empty if this bridge does not know the token
     */
    public int revoke(BiPredicate<Instance, String> isRevoked) {
        List<Instance.Key> keys =
                Stream.concat(
                                leases.values().stream().map(it -> it.instance),
                                cluster.clients().stream().map(CatalogEntry::instance))
                        .filter(it -> isRevoked.test(it, credentialOf(it.key()).orElse("")))
                        .map(Instance::key)
                        .distinct()
                        .toList();
        keys.forEach(this::cancel);
        return keys.size();
    }

    private Optional<String> credentialOf(Instance.Key key) {
        return Optional.ofNullable(leases.get(key)).flatMap(it -> it.credential);
    }

    /** Returns a client's registration at this or any other bridge, or null if there is none. */
    public @Nullable EurekaRegistration find(Instance.Key key) {
        Instance known = stored(key);
        return known == null ? null : unpack(known);
    }

    /**
     * Returns a registration of this bridge that the catalog does not list, or null if there is
     * none. Either the registration has only just arrived, or its client is also a member.
     */
    public @Nullable EurekaRegistration findUnlisted(Instance.Key key) {
        return isMember(key) || cluster.client(key).isEmpty() ? find(key) : null;
    }

    /** Returns whether a registered client is also a member, which lists the instance itself. */
    public boolean isMember(Instance.Key key) {
        Lease lease = leases.get(key);
        return lease != null && lease.state == State.HIDDEN;
    }

    /** Returns whether leases do not expire, because so many heartbeats are missing. */
    public boolean isPreserving() {
        return leases.values().stream()
                .anyMatch(it -> it.state == State.OVERDUE && preserved.contains(it.key()));
    }

    /**
     * Returns the name of a tenant whose quota has no room for another instance as large as its
     * largest one.
     */
    public Optional<String> fullTenant() {
        return quota.fullTenant(counted());
    }

    /** Throws a {@link HttpStatusException} if a registration would exceed its tenant's quota. */
    public void requireRoom(EurekaRegistration registration) {
        Instance next = registration.pack();
        String tenant = InstanceQuota.tenantOf(next);
        Collection<Instance> all = counted();
        double addedSize =
                InstanceQuota.sizeOf(next)
                        - all.stream()
                                .filter(it -> it.key().equals(next.key()))
                                .mapToDouble(InstanceQuota::sizeOf)
                                .sum();
        if (addedSize > 0 && addedSize > InstanceQuota.roomOf(tenant, quota.usage(all))) {
            throw full(tenant + " has used up its share of the capacity");
        }
    }

    private Collection<Instance> counted() {
        List<Instance> all = new ArrayList<>(ClusterRegistrations.withClients(node));
        leases.values().stream()
                .filter(it -> it.state == State.HIDDEN)
                .forEach(it -> all.add(it.instance));
        return all;
    }

    /** Follows the changes of other nodes, and takes over the clients of stopped bridges. */
    public void catalogChanged() {
        List.copyOf(leases.values()).forEach(this::reconcile);
        for (CatalogEntry entry : cluster.clients()) {
            if (!entry.isRegistered() && !leases.containsKey(entry.instance().key())) {
                ifPossible(() -> start(entry.instance(), SWITCH_SECONDS));
            }
        }
    }

    /** Advances the lease clock and expires leases. Call it at least once per second. */
    public void tick(long nowNanos) {
        clock.tick(nowNanos, node.isIsolated());
        List.copyOf(leases.values()).forEach(this::reconcile);
        if (cluster.hasLostBridge()) {
            // That bridge may just have had a heartbeat from any of these clients.
            for (Lease lease : List.copyOf(leases.values())) {
                if (lease.state != State.HIDDEN) {
                    ifPossible(() -> start(lease.instance, SWITCH_SECONDS));
                }
            }
        }
        long renewedMembers =
                leases.values().stream()
                        .filter(it -> it.state == State.HIDDEN && !it.isLate(clock.millis()))
                        .count();
        preserved =
                cluster.preserved(
                        renewedMembers,
                        key -> leases.containsKey(key) && leases.get(key).isSilent(clock.millis()));
        List.copyOf(leases.values()).forEach(this::advance);
    }

    /** Compares a lease with what the members and the other bridges register. */
    private void reconcile(Lease lease) {
        if (members.memberInstanceOf(lease.instance).isPresent()) {
            lease.memberMillis = clock.millis();
            enter(lease, State.HIDDEN);
        } else if (isOverwrittenByOlder(lease)) {
            ifPossible(() -> enter(lease, lease.state));
        } else if (!isCurrent(lease)) {
            leases.remove(lease.key());
        }
    }

    /** A client that registers twice in quick succession may reach two bridges in any order. */
    private boolean isOverwrittenByOlder(Lease lease) {
        Instance theirs = cluster.registeredByOthers(lease.key());
        return theirs != null
                && lease.state != State.HIDDEN
                && !theirs.equals(lease.instance)
                && unpack(lease.instance).isNewerThan(unpack(theirs));
    }

    private void advance(Lease lease) {
        long now = clock.millis();
        if (lease.state == State.RENEWED && lease.isLate(now)) {
            ifPossible(() -> enter(lease, State.OVERDUE));
        } else if (lease.state == State.OVERDUE
                && (preserved.contains(lease.key()) || cluster.isRenewedElsewhere(lease.key()))) {
            // If the client has moved to another bridge, nodes that cannot reach that one still
            // need this copy.
            lease.postponeExpiry(now);
        } else if (lease.hasExpired(now)) {
            if (lease.state == State.OVERDUE) {
                counters.add(Count.EUREKA_EXPIRED);
                log.info(
                        "The lease of {} has expired, so this bridge no longer lists it",
                        lease.instance.name());
            }
            release(lease);
        }
    }

    /** Starts a lease in place of the previous one, and registers its instance. */
    private Lease start(Instance instance, long minSeconds) {
        long now = clock.millis();
        Lease old = leases.get(instance.key());
        Lease lease = new Lease(instance, minSeconds, now);
        lease.credential = credentialOf(instance.key());
        boolean isNew = old == null && cluster.client(instance.key()).isEmpty();
        if (members.memberInstanceOf(instance).isPresent()
                || isNew && members.wasMember(instance)) {
            lease.memberMillis = now;
            enter(lease, State.HIDDEN);
        } else if (old != null && isStoppingMember(old, instance)) {
            lease.memberMillis = old.memberMillis;
            enter(lease, State.HIDDEN);
        } else {
            enter(lease, State.RENEWED);
        }
        leases.put(instance.key(), lease);
        return lease;
    }

    private boolean isStoppingMember(Lease old, Instance next) {
        return old.state == State.HIDDEN
                && clock.millis() - old.memberMillis <= STOP_MILLIS
                && (next.equals(old.instance) || MemberClients.shareGossipId(old.instance, next));
    }

    /** Changes the state of a lease, and tells the cluster. */
    private void enter(Lease lease, State state) {
        if (state != State.HIDDEN) {
            register(
                    lease.instance,
                    state == State.OVERDUE ? ExternalState.OVERDUE : ExternalState.ELSEWHERE);
        } else if (!isMember(lease.key())) {
            cluster.deregister(lease.key());
        }
        lease.state = state;
    }

    private void register(Instance instance, ExternalState state) {
        try {
            node.externalInstances().register(instance, state);
        } catch (IllegalArgumentException e) {
            throw full(String.valueOf(e.getMessage()));
        } catch (IllegalStateException e) {
            throw new HttpStatusException(503, "This bridge is stopping.");
        }
    }

    /** Ends this bridge's lease. The instance stays listed if another bridge has one. */
    private void release(Lease lease) {
        node.externalInstances().release(lease.key());
        leases.remove(lease.key());
    }

    private @Nullable Instance stored(Instance.Key key) {
        Lease lease = leases.get(key);
        return lease != null && isCurrent(lease) ? lease.instance : cluster.registeredByOthers(key);
    }

    /** Returns false if another bridge has changed or cancelled the registration. */
    private boolean isCurrent(Lease lease) {
        return lease.state == State.HIDDEN
                ? cluster.registeredByOthers(lease.key()) == null
                : node.externalInstances().get(lease.key()).isPresent();
    }

    /**
     * Validates the hosts in a client's registration by the same rules as the node's own instances.
     */
    private EurekaRegistration checked(EurekaRegistration sent) {
        Optional<String> problem =
                InstanceHostValidator.at(node.self().address()).problem(sent.instance());
        if (problem.isPresent()) {
            throw new IllegalArgumentException(problem.get());
        }
        EurekaRegistration allowed = sent.withAllowedAddresses(node.self().address());
        if (!allowed.equals(sent) && counters.add(Count.EUREKA_REWRITTEN) == 1) {
            log.warn(
                    "{} has registered an IP address or a URL that is invalid, or is a loopback, link-local or multicast address. The bridge lists its host {} instead. Further cases are only counted",
                    sent.instance().name(),
                    sent.instance().host());
        }
        if (!notProbed.matches(allowed.instance().service())) {
            return allowed;
        }
        return new EurekaRegistration(
                allowed.instance().withMetadata(Instance.PROBE, "false"), allowed.fields());
    }

    /**
     * Decodes a registration from the catalog and replaces any disallowed addresses, because any
     * member could have written it.
     */
    private EurekaRegistration unpack(Instance packed) {
        return EurekaRegistration.unpack(packed).withAllowedAddresses(node.self().address());
    }

    private HttpStatusException full(String reason) {
        counters.add(Count.EUREKA_FULL);
        return new HttpStatusException(503, "This bridge is full: " + reason + ".");
    }

    private static void ifPossible(Runnable change) {
        try {
            change.run();
        } catch (HttpStatusException e) {
            // The bridge is stopping or is full. The latter has been counted.
        }
    }
}
