package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.registry.PortState.Verdict;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters.Count;
import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.bridge.internal.runtime.FairLimit;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.shared.BackgroundLog;
import io.gossipdiscovery.internal.shared.LruMap;
import io.gossipdiscovery.internal.shared.TcpProbe;
import io.gossipdiscovery.internal.shared.node.Instances;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Manages the leases of the Eureka clients at one bridge, and announces their instances to the
 * cluster. It has no clock, does no I/O and is not thread-safe.
 *
 * <p>Each bridge keeps its own leases, and judges a client's health by the heartbeats and probes
 * that it has seen itself. It announces the result as a {@link Holding} state. If bridges disagree,
 * the healthiest state wins.
 *
 * <p>A bridge that loses contact with a client does not remove the instance from the other bridges.
 * Only an explicit request, such as a deregistration, does that. At worst, callers use the instance
 * only as a last resort, while each node checks whether its port is still open.
 *
 * <p>If the node is stopping or has no room for more instances, an attempted change fails with an
 * {@link HttpStatusException} and has no effect.
 */
public final class Registry {

    private static final Logger log = BackgroundLog.getLogger(Registry.class);

    private final ClusterNode node;
    private final ClusterRegistrations cluster;
    private final BridgeCounters counters;
    private final ServicePatterns notProbed;
    private final Consumer<Lease> probeNow;
    private final LeaseClock clock;
    private final Map<Instance.Key, Lease> leases = new LinkedHashMap<>();

    /**
     * The keys of instances that were recently withdrawn because another instance registered at
     * their address.
     */
    private final Set<Instance.Key> replaced =
            Collections.newSetFromMap(new LruMap<>(InstanceQuota.TOTAL));

    /**
     * Limits the number of leases that are kept for instances which this bridge does not currently
     * announce. At the limit, a lease is dropped, and its client has to register again.
     */
    private final FairLimit<Instance.Key> unlisted =
            new FairLimit<>(InstanceQuota.TOTAL, this::forget);

    private final InstanceQuota quota = new InstanceQuota();

    private final PortProbeEvaluator probeEvaluator;

    /**
     * Whether lease expiry is suspended because so many heartbeats are missing that the network is
     * probably at fault. Eureka calls this self-preservation.
     */
    private boolean isPreserving;

    /**
     * Creates a registry without leases.
     *
     * @param notProbed the services whose ports must not be probed by any node
     * @param probeNow a callback that is invoked for each new lease, and whenever the port of a
     *     lease's client should be probed at once
     */
    public Registry(
            ClusterNode node,
            BridgeCounters counters,
            ServicePatterns notProbed,
            Consumer<Lease> probeNow,
            long nowNanos) {
        this.node = node;
        this.counters = counters;
        this.notProbed = notProbed;
        this.probeNow = probeNow;
        probeEvaluator = new PortProbeEvaluator(leases.values(), probeNow);
        cluster = new ClusterRegistrations(node);
        clock = new LeaseClock(nowNanos);
    }

    /**
     * Registers a client. As in Eureka, if a newer registration is already stored, that
     * registration is kept and its lease is renewed.
     *
     * @throws IllegalArgumentException if the registration is too large, or its host is not allowed
     */
    public Lease register(EurekaRegistration sent) {
        EurekaRegistration next = checked(sent);
        EurekaRegistration earlier = find(next.key());
        requireRoom(next);
        Lease own = leases.get(next.key());
        boolean isLate =
                earlier != null && earlier.isNewerThan(next) && (own == null || own.isListed());
        Lease lease =
                put(
                        earlier != null && isLate
                                ? earlier
                                : next.registeredAfter(earlier == null ? next : earlier));
        heard(lease);
        lease.isOnlyCopied = false;
        replaceOthersAtAddress(lease);
        return lease;
    }

    /**
     * Renews a client's lease, or creates one if the client has so far been registered only at
     * another bridge.
     *
     * @param dirty the client's {@code lastDirtyTimestamp}, or 0
     * @return the lease, or null if the client must register again
     */
    public @Nullable Lease renew(Instance.Key key, long dirty) {
        EurekaRegistration known = find(key);
        if (known == null || known.isOutdated(dirty)) {
            return null;
        }
        // This bridge's copy of the registration is up to date. After a network partition, however,
        // another bridge may still announce an outdated copy. If so, make the client register
        // again.
        Instance theirs = cluster.heldByOthers(key);
        if (theirs != null && EurekaRegistration.unpack(theirs).isOutdated(dirty)) {
            return null;
        }
        Lease lease = leases.containsKey(key) ? leases.get(key) : put(known);
        if (lease.isDormant) {
            // The instance is currently hidden from the cluster, and this heartbeat makes it
            // visible again. Check first that it still fits into the quota, which other instances
            // may have used up in the meantime.
            requireRoom(known);
        }
        heard(lease);
        lease.isOnlyCopied = false;
        return lease;
    }

    /**
     * Replaces a stored registration, for example when an operator changes its status or metadata.
     *
     * @throws IllegalArgumentException if the registration is too large, or its host is not allowed
     */
    public void change(EurekaRegistration changed) {
        put(checked(changed));
    }

    /** Removes an instance from all bridges. Returns whether it was registered. */
    public boolean cancel(Instance.Key key) {
        if (find(key) == null) {
            return false;
        }
        node.held().withdraw(key);
        forget(key);
        return true;
    }

    /**
     * Applies a registration that this bridge has fetched from an existing Eureka server, by
     * registering the client or renewing its lease.
     *
     * <p>Eureka may list a stopped client for a long time. A client that this bridge has removed is
     * therefore registered again only if its registration has changed since the previous fetch.
     *
     * @param before the client's registration from the previous fetch, or null
     * @throws IllegalArgumentException if the registration is too large, or its host is not allowed
     */
    public void copy(EurekaRegistration sent, @Nullable Instance before) {
        EurekaRegistration listed = checked(sent);
        EurekaRegistration known = find(listed.key());
        long ahead =
                known == null
                        ? 1
                        : listed.number(EurekaField.DIRTY) - known.number(EurekaField.DIRTY);
        boolean isNews = before == null ? ahead > 0 : ahead >= 0 && !sent.pack().equals(before);
        Lease old = leases.get(listed.key());
        boolean isOnlyCopied = old == null || old.isOnlyCopied;
        Lease lease;
        if (isNews) {
            requireRoom(listed);
            lease = put(listed);
            heard(lease);
            replaceOthersAtAddress(lease);
        } else if (old != null && old.port.verdict != Verdict.NONE) {
            // Probes have shown that the client's port is unreachable. Do not treat the entry from
            // the Eureka server as a heartbeat, which would clear that result.
            lease = old;
        } else {
            lease = renew(listed.key(), 0);
        }
        if (lease != null) {
            lease.extend(clock.seconds());
            lease.isOnlyCopied = isOnlyCopied;
        }
    }

    /**
     * Drops a copied registration that the Eureka server no longer lists, unless the client has
     * since contacted this bridge.
     */
    public void endCopy(Instance.Key key) {
        if (leases.containsKey(key) && leases.get(key).isOnlyCopied) {
            release(key);
        }
    }

    /**
     * Returns the name of a client whose quota has no room for another instance as large as its
     * largest one.
     */
    public Optional<String> fullParty() {
        return quota.fullParty(ClusterRegistrations.withClients(node));
    }

    /**
     * Throws a {@link HttpStatusException} if a registration would exceed its owner's {@link
     * InstanceQuota}.
     */
    public void requireRoom(EurekaRegistration registration) {
        Instance next = registration.pack();
        String party = InstanceQuota.partyOf(next);
        Collection<Instance> all = ClusterRegistrations.withClients(node);
        double addedSize =
                InstanceQuota.sizeOf(next)
                        - all.stream()
                                .filter(it -> it.key().equals(next.key()))
                                .mapToDouble(InstanceQuota::sizeOf)
                                .sum();
        if (addedSize > 0 && addedSize > InstanceQuota.roomOf(party, quota.usage(all))) {

            throw full(party + " has used up its share of the capacity");
        }
    }

    /**
     * Removes the matching registrations from all bridges, and returns how many were removed.
     *
     * @param isRevoked selects the registrations to remove. It receives the instance and the hash
     *     of the token that its client used. The hash is empty if this bridge does not know the
     *     token
     */
    public int revoke(BiPredicate<Instance, String> isRevoked) {
        List<Instance.Key> keys =
                Stream.concat(
                                leases.values().stream().map(Lease::instance),
                                ClusterRegistrations.clients(node.catalog()).stream()
                                        .map(CatalogEntry::instance))
                        .filter(
                                it ->
                                        isRevoked.test(
                                                it,
                                                leases.containsKey(it.key())
                                                        ? leases.get(it.key()).credential
                                                        : ""))
                        .map(Instance::key)
                        .distinct()
                        .toList();
        keys.forEach(node.held()::withdraw);
        keys.forEach(this::forget);
        return keys.size();
    }

    /**
     * Returns a client's registration at this or any other bridge, even if it is not currently
     * listed, or null if there is none.
     */
    public @Nullable EurekaRegistration find(Instance.Key key) {
        Lease lease = leases.get(key);
        Instance known =
                lease != null && isCurrent(lease) ? lease.instance() : cluster.heldByOthers(key);
        return known == null ? null : unpack(known);
    }

    /**
     * Returns a registration that this bridge has stored but the catalog does not list, or null if
     * there is none for the key. Either the registration has only just arrived, or its client also
     * runs a gossip node and announces the instance itself.
     */
    public @Nullable EurekaRegistration findUnlisted(Instance.Key key) {
        boolean isNew = node.held().get(key).isPresent() && cluster.client(key).isEmpty();
        return isNew ? find(key) : findMember(key);
    }

    /**
     * Returns the registration of a Eureka client that is also a gossip member, or null for any
     * other client.
     */
    public @Nullable EurekaRegistration findMember(Instance.Key key) {
        return leases.containsKey(key) && leases.get(key).isMember() ? find(key) : null;
    }

    /**
     * Takes over the Eureka clients of bridges that have stopped, and hides the registrations of
     * clients that are also gossip members.
     */
    public void catalogChanged() {
        for (CatalogEntry entry : ClusterRegistrations.clients(node.catalog())) {
            Instance theirs = entry.instance();
            if (entry.isOrphan()) {
                if (isDoubted(entry)) {
                    // Do not take over this instance, because its previous bridge had already
                    // marked it as expired or unreachable. The nodes of the cluster check its port
                    // themselves to find out whether it still runs.
                    continue;
                }
                Lease lease = leases.get(theirs.key());
                if (lease == null || !isCurrent(lease)) {
                    ifPossible(() -> put(unpack(theirs), theirs).port.expectOpen());
                }
            } else if (!entry.node().equals(node.self()) && leases.containsKey(theirs.key())) {
                keepIfNewer(leases.get(theirs.key()), theirs);
            }
        }
        cluster.unreachableForOthers().forEach(it -> ifPossible(() -> giveSecondOpinion(it)));
        for (Lease lease : List.copyOf(leases.values())) {
            if (cluster.isAlsoMember(lease) && isCurrent(lease)) {
                lease.seenAsMember(clock.seconds());
                apply(lease);
            }
        }
    }

    private static boolean isDoubted(CatalogEntry entry) {
        Holding holding = entry.hold().orElseThrow().holding();
        return holding == Holding.EXPIRED || holding == Holding.UNREACHABLE;
    }

    /**
     * Probes a Eureka client that another bridge has reported as unreachable. If the probe
     * succeeds, this bridge announces the instance itself.
     */
    private void giveSecondOpinion(Instance theirs) {
        Lease lease = leases.get(theirs.key());
        if (lease != null) {
            if (lease.isListed() && lease.port.verdict == Verdict.NONE) {
                probeNow.accept(lease);
            }
        } else if (theirs.equals(cluster.heldByOthers(theirs.key())) && theirs.canBeProbed()) {
            lease = newLease(unpack(theirs), theirs);
            lease.isDormant = true;
            add(lease);
        }
    }

    /** Advances the lease clock and expires leases. Call it at least once per second. */
    public void tick(long nowNanos) {
        clock.tick(nowNanos, node.isIsolated());
        boolean hasDeadHolder = cluster.hasDeadHolder();
        isPreserving = cluster.lacksManyHeartbeats();
        for (Lease lease : List.copyOf(leases.values())) {
            if (!isCurrent(lease)) {
                continue;
            }
            if (hasDeadHolder && lease.port.verdict == Verdict.NONE) {
                // Another bridge has failed, and the client may have been sending its heartbeats
                // there. Give the client time to switch to this bridge.
                lease.extend(clock.seconds());
            }
            // Do not let the lease expire if the client is sending its heartbeats to another
            // bridge. The healthy client would otherwise appear as expired as soon as that bridge
            // stops. Also keep the lease if so many clients are missing heartbeats that the network
            // is probably at fault (Eureka's "self-preservation").
            if (lease.holding == Holding.OVERDUE
                            && cluster.isRenewedElsewhere(lease.instance().key())
                    || isPreserving && lease.isListed() && !lease.isExpired()) {
                lease.preserve(clock.seconds());
            }
            if (lease.isMember() && cluster.isAlsoMember(lease)) {
                lease.seenAsMember(clock.seconds());
            }
            if (hasEnded(lease)) {
                release(lease.instance().key());
            } else if (isGivenUp(lease)) {
                node.held().release(lease.instance().key());
                lease.heldAs(null, clock.seconds());
                lease.isDormant = true;
            } else {
                follow(lease);
            }
            limitUnlisted(lease);
        }
    }

    private void limitUnlisted(Lease lease) {
        Instance it = lease.instance();
        if (lease.isListed() || lease.isEnded) {
            unlisted.remove(it.key());
        } else {
            unlisted.put(InstanceQuota.partyOf(it), it.key(), Math.round(InstanceQuota.sizeOf(it)));
        }
    }

    /**
     * Returns whether a lease has expired and can be removed. If this bridge announces the
     * instance, an expired lease is kept in two cases: probes have reached the instance's port, or
     * any bridge in the cluster still considers the instance alive.
     */
    private boolean hasEnded(Lease lease) {
        long now = clock.seconds();
        return lease.isListed()
                ? lease.isExpired()
                        && lease.isSettled(now)
                        && !lease.port.hasWorked()
                        && !cluster.isVouchedFor(lease.instance().key())
                : lease.hasRunOut(now);
    }

    /**
     * Returns whether this bridge has announced an instance as unreachable for long enough, and
     * should stop announcing it.
     */
    private boolean isGivenUp(Lease lease) {
        long now = clock.seconds();
        return lease.holding == Holding.UNREACHABLE
                && lease.isSettled(now)
                && (lease.port.verdict == Verdict.REFUSED || lease.isOverdue(now));
    }

    /**
     * Announces the state of a lease to the cluster if it has changed, for example because the
     * client has missed heartbeats. If another bridge has updated the registration in the meantime,
     * this bridge stops announcing its outdated copy instead.
     */
    private void follow(Lease lease) {
        if (lease.holding == lease.wanted(clock.seconds()) || !isCurrent(lease)) {
            return;
        }
        if (lease.isListed() && isChangedByOthers(lease)) {
            release(lease.instance().key());
            return;
        }
        ifPossible(() -> apply(lease));
        if (lease.isExpired()) {
            counters.add(Count.EUREKA_EXPIRED);
        }
    }

    /** Updates a client's lease with the result of a test connection to the client's port. */
    void probed(Lease lease, TcpProbe.Result result, long nowNanos) {
        if (result == TcpProbe.Result.LOCAL_ERROR) {
            counters.add(Count.PROBE_ERRORS);
            return;
        }
        if (lease.isEnded) {
            return;
        }
        probeEvaluator.probed(lease, result, nowNanos).forEach(this::believeFailure);
        if (result == TcpProbe.Result.ACCEPTED) {
            lease.isDormant &= lease.port.verdict != Verdict.NONE;
            if (lease.isExpired() && cluster.unreachableForOthers().contains(lease.instance())) {
                // Extend the lease, because the client may be sending its heartbeats to the other
                // bridge.
                lease.extend(clock.seconds());
            }
            follow(lease);
        } else if (!lease.port.hasWorked()
                && lease.port.verdict == Verdict.NONE
                && (lease.isDormant || cluster.unreachableForOthers().contains(lease.instance()))) {
            // This bridge has never reached the client's port, so a failed probe alone could be
            // caused by a firewall. Here there is further evidence: another bridge cannot reach the
            // port either, or the instance is already hidden from the cluster. Treat the failure as
            // confirmed.
            lease.port.verdict = Verdict.REFUSED;
            believeFailure(lease);
        }
    }

    private void believeFailure(Lease lease) {
        if (lease.isListed()) {
            Instance it = lease.instance();
            boolean isRefused = lease.port.verdict == Verdict.REFUSED;
            counters.add(isRefused ? Count.PROBE_REFUSED : Count.PROBE_SILENT);
            log.info(
                    "The bridge no longer vouches for {}, because {}:{} {}",
                    it.name(),
                    it.host(),
                    it.port(),
                    isRefused ? "refuses connections" : "does not reply");
        }
        follow(lease);
    }

    /**
     * Returns a human-readable reason why this registry suspects a network fault rather than
     * stopped clients, or empty if it does not. Eureka calls this state self-preservation.
     */
    public Optional<String> suspicion() {
        if (probeEvaluator.suspectsItself()) {
            return Optional.of(
                    "It cannot connect to most of its clients. Check the firewall between them.");
        }
        return Optional.of(
                        "The heartbeats of many clients reach no bridge. Check the way from the clients to the bridges.")
                .filter(any -> isPreserving);
    }

    /**
     * Validates the hosts in a client's registration by the same rules as the node's own instances.
     */
    private EurekaRegistration checked(EurekaRegistration sent) {
        Optional<String> problem = Instances.hostProblem(sent.instance(), node.self().address());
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

    private Lease put(EurekaRegistration registration) {
        return put(registration, registration.pack());
    }

    /** Stores a registration. Keeps the lease and its probes if the address is the same. */
    private Lease put(EurekaRegistration registration, Instance packed) {
        Lease old = leases.get(packed.key());
        if (old != null && old.hasAddressOf(packed)) {
            if (old.holding != null) {
                hold(packed, old.holding);
            }
            old.update(registration, packed);
            return old;
        }
        Lease lease = newLease(registration, packed);
        if (cluster.isAlsoMember(lease) || cluster.wasMember(lease)) {
            lease.seenAsMember(clock.seconds());
            // This application is listed through its own gossip node. Remove any Eureka
            // registration with the same id that an earlier process has left in the cluster.
            node.held().withdraw(packed.key());
        }
        apply(lease);
        add(lease);
        return lease;
    }

    private Lease newLease(EurekaRegistration registration, Instance packed) {

        Lease lease = new Lease(registration, packed);
        lease.extend(clock.seconds());
        return lease;
    }

    private void add(Lease lease) {
        forget(lease.instance().key());
        leases.put(lease.instance().key(), lease);
        probeNow.accept(lease);
    }

    private void heard(Lease lease) {
        lease.renew(clock.seconds());
        if (cluster.isAlsoMember(lease)) {
            lease.seenAsMember(clock.seconds());
        }
        apply(lease);
    }

    /**
     * Announces the instance in the state that {@link Lease#wanted} returns, or withdraws it from
     * the cluster if that is null.
     */
    private void apply(Lease lease) {
        Holding wanted = lease.wanted(clock.seconds());
        if (wanted == lease.holding) {
            return;
        }
        if (wanted == null) {
            node.held().withdraw(lease.instance().key());
        } else {
            hold(lease.instance(), wanted);
            unlisted.remove(lease.instance().key());
        }
        lease.heldAs(wanted, clock.seconds());
    }

    private void hold(Instance instance, Holding holding) {
        try {
            node.held().hold(instance, holding);
        } catch (IllegalArgumentException e) {
            throw full(String.valueOf(e.getMessage()));
        } catch (IllegalStateException e) {
            throw new HttpStatusException(503, "This bridge is stopping.");
        }
    }

    private HttpStatusException full(String reason) {
        counters.add(Count.EUREKA_FULL);
        return new HttpStatusException(503, "This bridge is full: " + reason + ".");
    }

    private static void ifPossible(Runnable change) {
        try {
            change.run();
        } catch (HttpStatusException e) {
            // Skip the change, because the bridge is stopping or has no room for more instances. A
            // lack of room has already been recorded in the counters.
        }
    }

    /**
     * Withdraws other instances at the same address, which are left over from a restart with a new
     * id. Each is withdrawn only once: if it registers again, it is really running, and the two
     * must not keep removing each other.
     */
    private void replaceOthersAtAddress(Lease lease) {
        Instance next = lease.instance();
        List<Instance> others = new ArrayList<>();
        leases.values().forEach(it -> others.add(it.instance()));
        cluster.clients(next.service()).forEach(entry -> others.add(entry.instance()));
        for (Instance other : others) {
            if (next.port() != 0
                    && other.service().equals(next.service())
                    && !other.id().equals(next.id())
                    && lease.hasAddressOf(other)
                    && !replaced.contains(next.key())
                    && replaced.add(other.key())) {
                cancel(other.key());
            }
        }
    }

    /**
     * Returns whether a lease is still valid. If another bridge has changed or removed the
     * registration, the lease is discarded.
     */
    private boolean isCurrent(Lease lease) {
        Instance.Key key = lease.instance().key();
        if (!lease.isEnded && node.held().get(key).isEmpty()) {
            keepIfNewer(lease, cluster.heldByOthers(key));
        }
        if (!lease.isEnded
                && (lease.isListed()
                        ? node.held().get(key).isEmpty()
                        : !lease.isMember() && isChangedByOthers(lease))) {
            forget(key);
        }
        return !lease.isEnded;
    }

    /**
     * Announces this bridge's registration again if a slow bridge has overwritten it with an older
     * version.
     */
    private void keepIfNewer(Lease lease, @Nullable Instance theirs) {
        if (theirs != null && lease.isListed() && !theirs.equals(lease.instance())) {
            EurekaRegistration ours = EurekaRegistration.unpack(lease.instance());
            if (ours.isNewerThan(EurekaRegistration.unpack(theirs))) {
                ifPossible(() -> put(ours.after(EurekaRegistration.unpack(theirs))));
            }
        }
    }

    private boolean isChangedByOthers(Lease lease) {
        Instance theirs = cluster.heldByOthers(lease.instance().key());
        return theirs != null && !theirs.equals(lease.instance());
    }

    private void release(Instance.Key key) {
        node.held().release(key);
        forget(key);
    }

    private void forget(Instance.Key key) {
        unlisted.remove(key);
        Lease lease = leases.remove(key);
        if (lease != null) {
            lease.isEnded = true;
        }
    }
}
