package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.diagnostics.EndedInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spi.node.Instances;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tells the {@link Registry} what other nodes do. Not thread-safe. */
public final class ClusterRegistrations {
    private final GossipDiscovery node;
    private @Nullable Catalog counted;
    private boolean isFull;
    private Set<NodeId> otherHolders = Set.of();

    ClusterRegistrations(GossipDiscovery node) {
        this.node = node;
    }

    /** Returns the instances that clients have registered at any bridge. */
    public static List<CatalogEntry> clients(Catalog catalog) {
        return catalog.services().stream()
                .flatMap(service -> catalog.all(service).stream())
                .filter(EurekaRegistration::isMarked)
                .toList();
    }

    /** Returns whether the clients of all bridges are as many as one bridge could take over. */
    boolean isFull() {
        Catalog catalog = node.catalog();
        if (catalog != counted) {
            List<CatalogEntry> all = clients(catalog);
            int bytes = all.stream().mapToInt(it -> Instances.heldBytes(it.instance())).sum();
            isFull = all.size() >= Instances.MAX_HELD || bytes >= Instances.MAX_HELD_BYTES;
            counted = catalog;
        }
        return isFull;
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

    /** Returns whether another node that held instances has ended since the last call. */
    boolean hasHolderEnded() {
        Set<NodeId> ended = new HashSet<>(otherHolders);
        otherHolders = new HashSet<>();
        for (Member member : node.members()) {
            if (member.status().isLive() && !member.id().equals(node.self())) {
                ended.remove(member.id());
                if (!member.held().isEmpty()) {
                    otherHolders.add(member.id());
                }
            }
        }
        return !ended.isEmpty();
    }

    /** Returns a client's instance, if the catalog has it from another bridge. */
    @Nullable Instance heldByOthers(Instance.Key key) {
        for (CatalogEntry entry : node.catalog().all(key.service())) {
            if (entry.instance().id().equals(key.id())
                    && EurekaRegistration.isMarked(entry)
                    && !entry.node().equals(node.self())) {
                return entry.instance();
            }
        }
        return null;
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
                && node.diagnostics().endedInstances().stream()
                        .map(EndedInstance::instance)
                        .filter(ended -> !ended.metadata().containsKey(EurekaRegistration.MARK))
                        .anyMatch(lease::hasGossipIdOf);
    }
}
