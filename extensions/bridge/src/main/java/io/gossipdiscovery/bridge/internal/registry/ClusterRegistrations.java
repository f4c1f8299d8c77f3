package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Gives the {@link Registry} a view of the registrations at all bridges. Not thread-safe. */
public final class ClusterRegistrations {
    /**
     * Self-preservation begins when this percentage of the clients is overdue, as it does in
     * Eureka.
     */
    private static final int OVERDUE_PERCENT = 15;

    private final ClusterNode node;

    private @Nullable Catalog indexed;
    private final Map<Instance.Key, CatalogEntry> index = new LinkedHashMap<>();

    /**
     * The entries that this bridge has deregistered, but that its catalog shows for a moment
     * longer.
     */
    private final Set<CatalogEntry> deregistered = new HashSet<>();

    private final Set<NodeId> bridges = new HashSet<>();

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
     * Returns the instances that count against this node's quota: those that it registers for other
     * processes, and the Eureka clients of other bridges. The latter count because this node takes
     * them over if their bridge stops.
     */
    public static Collection<Instance> withClients(ClusterNode node) {
        Map<Instance.Key, Instance> all = new HashMap<>();
        for (CatalogEntry entry : clients(node.catalog())) {
            if (entry.isRegistered() && !entry.node().equals(node.self())) {
                all.put(entry.instance().key(), entry.instance());
            }
        }
        node.externalInstances().all().forEach(it -> all.put(it.key(), it));
        return all.values();
    }

    /**
     * Returns whether the catalog has an instance with this key that was not registered through
     * Eureka's API.
     */
    public static boolean hasOtherInstance(Catalog catalog, Instance.Key key) {
        return catalog.all(key.service()).stream()
                .anyMatch(
                        it ->
                                (it.isRegistered() || it.isExternal())
                                        && it.instance().id().equals(key.id())
                                        && !EurekaRegistration.isMarked(it));
    }

    /**
     * Returns the instance with this key if another bridge has registered it for a Eureka client,
     * or null otherwise.
     */
    @Nullable Instance registeredByOthers(Instance.Key key) {
        return client(key)
                .filter(it -> !it.node().equals(node.self()))
                .map(CatalogEntry::instance)
                .orElse(null);
    }

    Optional<CatalogEntry> client(Instance.Key key) {
        return Optional.ofNullable(index().get(key));
    }

    List<CatalogEntry> clients() {
        return List.copyOf(index().values());
    }

    /** Removes an instance from the catalogs of all nodes. */
    void deregister(Instance.Key key) {
        node.externalInstances().deregister(key);
        Optional.ofNullable(index().remove(key)).ifPresent(deregistered::add);
    }

    private Map<Instance.Key, CatalogEntry> index() {
        Catalog catalog = node.catalog();
        if (catalog != indexed) {
            indexed = catalog;
            index.clear();
            clients(catalog).forEach(it -> index.put(it.instance().key(), it));
            deregistered.removeIf(it -> !it.equals(index.get(it.instance().key())));
            deregistered.forEach(it -> index.remove(it.instance().key()));
        }
        return index;
    }

    /**
     * Returns the clients whose leases must not expire, which Eureka calls self-preservation. If
     * many clients are overdue at all bridges, the network is the likely cause. That does not apply
     * to a client whose address now belongs to one that sends heartbeats.
     *
     * @param renewedMembers the number of clients that send heartbeats but are listed as members
     * @param isSilent tells whether a client has missed a heartbeat at this bridge. Such a client
     *     counts as overdue while this bridge sees no other bridge
     */
    Set<Instance.Key> preserved(long renewedMembers, Predicate<Instance.Key> isSilent) {
        boolean isAlone = bridges.stream().allMatch(node.self()::equals);
        Collection<CatalogEntry> all = index().values();
        Set<String> renewed =
                all.stream()
                        .filter(it -> !isOverdue(it))
                        .filter(it -> !(isAlone && isSilent.test(it.instance().key())))
                        .map(ClusterRegistrations::addressOf)
                        .collect(Collectors.toSet());
        Set<Instance.Key> overdue =
                all.stream()
                        .filter(it -> !renewed.contains(addressOf(it)))
                        .map(it -> it.instance().key())
                        .collect(Collectors.toSet());
        return 100 * overdue.size() >= OVERDUE_PERCENT * (all.size() + renewedMembers)
                ? overdue
                : Set.of();
    }

    private static boolean isOverdue(CatalogEntry client) {
        return client.external().orElseThrow().state() == ExternalState.OVERDUE;
    }

    private static String addressOf(CatalogEntry client) {
        return client.instance().host() + ":" + client.instance().port();
    }

    /** Returns whether a bridge with clients has failed or left since the last call. */
    boolean hasLostBridge() {
        List<Member> live = node.members().stream().filter(it -> it.status().isLive()).toList();
        live.forEach(it -> bridges.remove(it.id()));
        boolean hasLost = !bridges.isEmpty();
        bridges.clear();
        live.stream().filter(ClusterRegistrations::hasClients).forEach(it -> bridges.add(it.id()));
        return hasLost;
    }

    private static boolean hasClients(Member member) {
        return member.externalInstances().stream()
                .anyMatch(it -> it.instance().metadata().containsKey(EurekaRegistration.MARK));
    }

    /** Returns whether a Eureka client is renewing its lease on time at another bridge. */
    boolean isRenewedElsewhere(Instance.Key key) {
        return client(key)
                .filter(it -> !it.node().equals(node.self()) && it.isRegistered() && !isOverdue(it))
                .isPresent();
    }
}
