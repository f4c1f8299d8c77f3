package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.runtime.ClusterNode;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;

import java.util.List;
import java.util.Optional;

/**
 * Recognizes the Eureka clients that are also members of the cluster. During a migration, an
 * application has both Eureka's client and the starter, and must be listed only once.
 */
final class MemberClients {

    /** The metadata key of an id that is the same in both registrations of one process. */
    private static final String GOSSIP_ID = "gossip-id";

    private final ClusterNode node;

    MemberClients(ClusterNode node) {
        this.node = node;
    }

    /**
     * Returns the instance that a Eureka client's own node has registered. The two have the same
     * id, the same host and port, or the same {@link #GOSSIP_ID}.
     */
    Optional<Instance> memberInstanceOf(Instance client) {
        List<CatalogEntry> all = node.catalog().all(client.service());
        // The catalog lists the members' own instances before the external ones.
        if (all.isEmpty() || all.get(0).isExternal() || !all.get(0).isRegistered()) {
            return Optional.empty();
        }
        String ip = EurekaRegistration.unpack(client).get(EurekaField.IP);
        return all.stream()
                .takeWhile(it -> !it.isExternal() && it.isRegistered())
                .map(CatalogEntry::instance)
                .filter(
                        own ->
                                own.id().equals(client.id())
                                        || shareAddress(client, ip, own)
                                        || shareGossipId(client, own))
                .findFirst();
    }

    /** Returns whether a Eureka client was a member that has recently left. */
    boolean wasMember(Instance client) {
        return client.metadata().containsKey(GOSSIP_ID)
                && node.terminatedInstances().stream()
                        .filter(ended -> !ended.metadata().containsKey(EurekaRegistration.MARK))
                        .anyMatch(ended -> shareGossipId(client, ended));
    }

    /** Returns whether two instances were registered by the same process with the starter. */
    static boolean shareGossipId(Instance one, Instance other) {
        String id = one.metadata().getOrDefault(GOSSIP_ID, "");
        return !id.isEmpty() && id.equals(other.metadata().get(GOSSIP_ID));
    }

    private static boolean shareAddress(Instance client, String ip, Instance own) {
        return own.port() != 0
                && own.port() == client.port()
                && (own.host().equalsIgnoreCase(client.host()) || own.host().equals(ip));
    }
}
