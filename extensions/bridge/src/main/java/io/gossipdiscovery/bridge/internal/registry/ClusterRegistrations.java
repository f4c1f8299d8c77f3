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

/** Tells the {@link Registry} what other nodes do. Not thread-safe. */
public final class ClusterRegistrations {
    /** The threshold of self-preservation, which is the same as Eureka's. */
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
     * Returns all that a node would hold if it had to take over the clients of the other bridges.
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

    /** Returns whether the catalog has an instance that no client has registered. */
    public static boolean hasOtherInstance(Catalog catalog, Instance.Key key) {
        return catalog.all(key.service()).stream()
                .anyMatch(
                        it ->
                                it.instance().id().equals(key.id())
                                        && !EurekaRegistration.isMarked(it));
    }

    /** Returns whether another bridge does not reply, or has ended since the last call. */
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

    /** Returns a client's instance, if the catalog has it from another bridge. */
    @Nullable Instance heldByOthers(Instance.Key key) {
        return client(key)
                .filter(it -> !it.node().equals(node.self()))
                .map(CatalogEntry::instance)
                .orElse(null);
    }

    /** Uses an index, because the registry asks about each of its leases in turn. */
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
     * Returns whether so many clients are overdue at all bridges that the way to the bridges is
     * probably broken. A single client is never many.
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

    /** Returns the clients to which another bridge cannot connect. */
    List<Instance> unreachableForOthers() {
        return node.members().stream()
                .filter(it -> it.isVisible() && !it.id().equals(node.self()))
                .flatMap(it -> it.held().stream())
                .filter(it -> it.holding() == Holding.UNREACHABLE && !it.isWithdrawn())
                .map(HeldInstance::instance)
                .filter(ClusterRegistrations::isClient)
                .toList();
    }

    /** Returns whether another bridge holds a client whose heartbeats are not overdue there. */
    boolean isRenewedElsewhere(Instance.Key key) {
        return client(key)
                .filter(it -> !it.node().equals(node.self()) && !it.isOrphan())
                .filter(it -> it.hold().orElseThrow().holding() == Holding.ELSEWHERE)
                .isPresent();
    }

    /** Returns whether any bridge vouches for a client. */
    boolean isVouchedFor(Instance.Key key) {
        return client(key).filter(it -> it.status() == MemberStatus.ALIVE).isPresent();
    }

    /** Returns whether a client has the library too, and so is listed already. */
    boolean isAlsoMember(Lease lease) {
        return memberInstanceOf(lease) != null;
    }

    /** Returns the own instance of the member that a client also is, or null. */
    @Nullable Instance memberInstanceOf(Lease lease) {
        for (CatalogEntry entry : node.catalog().all(lease.instance().service())) {
            if (entry.isHeld()) {
                break; // the own instances come first
            }
            if (lease.isSameAs(entry.instance())) {
                return entry.instance();
            }
        }
        return null;
    }

    /** Returns whether a client has the library too, and its node has ended. */
    boolean wasMember(Lease lease) {
        return lease.hasGossipId()
                && node.endedInstances().stream()
                        .filter(ended -> !ended.metadata().containsKey(EurekaRegistration.MARK))
                        .anyMatch(lease::hasGossipIdOf);
    }
}
