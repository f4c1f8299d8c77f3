package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives the {@link Registry} a view of the registrations at other bridges and of the cluster's
 * members. Not thread-safe.
 */
public final class ClusterRegistrations {
    /**
     * Leases stop expiring when more than this percentage of clients are overdue with their
     * heartbeats. Eureka's self-preservation mode has the same threshold.
     */
    private static final int MAX_OVERDUE_PERCENT = 15;

    private final ClusterNode node;

    private @Nullable Catalog indexed;
    private Map<Instance.Key, CatalogEntry> index = Map.of();
    private Set<NodeId> otherHolders = Set.of();

    ClusterRegistrations(ClusterNode node) {
        this.node = node;
    }

    /** Returns the instances that clients have registered at any bridge. */
    public static List<CatalogEntry> clients(Catalog catalog) {
        return catalog.services().stream()
                .flatMap(service -> catalog.all(service).stream())
                .filter(EurekaRegistration::isMarked)
                .toList();
    }

    /**
     * Returns the instances that count against this node's quota: those that it announces for other
     * processes, and the Eureka clients of other bridges. The latter count because this node takes
     * them over if their bridge stops.
     */
    public static Collection<Instance> withClients(ClusterNode node) {
        Map<Instance.Key, Instance> all = new HashMap<>();
        for (CatalogEntry entry : clients(node.catalog())) {
            if (!entry.isOrphan() && !entry.node().equals(node.self())) {
                all.put(entry.instance().key(), entry.instance());
            }
        }
        node.held().all().forEach(it -> all.put(it.key(), it));
        return all.values();
    }

    List<CatalogEntry> clients(String service) {
        return node.catalog().all(service).stream().filter(EurekaRegistration::isMarked).toList();
    }

    /**
     * Returns whether the catalog has an instance with this key that was not registered through
     * Eureka's API.
     */
    public static boolean hasOtherInstance(Catalog catalog, Instance.Key key) {
        return catalog.all(key.service()).stream()
                .anyMatch(
                        it ->
                                it.instance().id().equals(key.id())
                                        && !EurekaRegistration.isMarked(it));
    }

    /**
     * Returns whether another bridge with registered clients is not replying, or has left the
     * cluster since the last call.
     */
    boolean hasDeadHolder() {
        Set<NodeId> ended = new HashSet<>(otherHolders);
        otherHolders = new HashSet<>();
        for (Member member : node.members()) {
            if (member.status().isLive() && !member.id().equals(node.self())) {
                if (!member.isUnresponsive()) {
                    ended.remove(member.id());
                }
                if (holdsClients(member)) {
                    otherHolders.add(member.id());
                }
            }
        }
        return !ended.isEmpty()
                || node.members().stream().anyMatch(it -> it.isSilent() && holdsClients(it));
    }

    private static boolean holdsClients(Member member) {
        return member.held().stream().anyMatch(it -> isClient(it.instance()));
    }

    private static boolean isClient(Instance held) {
        return held.site().isEmpty() && held.metadata().containsKey(EurekaRegistration.MARK);
    }

    /**
     * Returns the instance with this key if another bridge announces it for a Eureka client, or
     * null otherwise.
     */
    @Nullable Instance heldByOthers(Instance.Key key) {
        return client(key)
                .filter(it -> !it.node().equals(node.self()))
                .map(CatalogEntry::instance)
                .orElse(null);
    }

    /**
     * Finds a client's entry in the catalog. An index keeps this fast, because the registry calls
     * it for every lease.
     */
    Optional<CatalogEntry> client(Instance.Key key) {
        Catalog catalog = node.catalog();
        if (catalog != indexed) {
            index = new HashMap<>();
            clients(catalog).forEach(it -> index.put(it.instance().key(), it));
            indexed = catalog;
        }
        return Optional.ofNullable(index.get(key));
    }

    /**
     * Returns whether so many clients are overdue that the network is the likely cause. A client is
     * overdue if no bridge has received its heartbeats in time. One overdue client is never enough.
     */
    boolean lacksManyHeartbeats() {
        List<Holding> leases =
                clients(node.catalog()).stream()
                        .map(it -> it.hold().orElseThrow().holding())
                        .filter(it -> it == Holding.ELSEWHERE || it == Holding.OVERDUE)
                        .toList();
        long overdue = leases.stream().filter(it -> it == Holding.OVERDUE).count();
        return overdue > 1 && 100 * overdue > (long) MAX_OVERDUE_PERCENT * leases.size();
    }

    /**
     * Returns the instances of the Eureka clients that another bridge has reported as unreachable.
     */
    List<Instance> unreachableForOthers() {
        return node.members().stream()
                .filter(it -> it.isVisible() && !it.id().equals(node.self()))
                .flatMap(it -> it.held().stream())
                .filter(it -> it.holding() == Holding.UNREACHABLE && !it.isWithdrawn())
                .map(HeldInstance::instance)
                .filter(ClusterRegistrations::isClient)
                .toList();
    }

    /** Returns whether a Eureka client is renewing its lease on time at another bridge. */
    boolean isRenewedElsewhere(Instance.Key key) {
        return client(key)
                .filter(it -> !it.node().equals(node.self()) && !it.isOrphan())
                .filter(it -> it.hold().orElseThrow().holding() == Holding.ELSEWHERE)
                .isPresent();
    }

    /** Returns whether any bridge still considers a client to be running. */
    boolean isVouchedFor(Instance.Key key) {
        return client(key).filter(it -> it.status() == MemberStatus.ALIVE).isPresent();
    }

    /**
     * Returns whether a Eureka client is also a cluster member, and is therefore already listed.
     */
    boolean isAlsoMember(Lease lease) {
        return memberInstanceOf(lease) != null;
    }

    /**
     * Returns the instance that a Eureka client has registered through its own gossip node, or null
     * if there is none. Such an instance exists if the application uses both Eureka and gossip.
     */
    @Nullable Instance memberInstanceOf(Lease lease) {
        for (CatalogEntry entry : node.catalog().all(lease.instance().service())) {
            if (entry.isHeld()) {
                // Only an instance that a member runs itself can match. The catalog lists all of
                // those before the instances that are announced on behalf of other processes, so
                // the search can stop here.
                break;
            }
            if (lease.isSameAs(entry.instance())) {
                return entry.instance();
            }
        }
        return null;
    }

    /** Returns whether a Eureka client was also a cluster member whose node has since stopped. */
    boolean wasMember(Lease lease) {
        return lease.hasGossipId()
                && node.endedInstances().stream()
                        .filter(ended -> !ended.metadata().containsKey(EurekaRegistration.MARK))
                        .anyMatch(lease::hasGossipIdOf);
    }
}
