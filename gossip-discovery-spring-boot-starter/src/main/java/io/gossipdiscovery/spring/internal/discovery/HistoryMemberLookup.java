package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the cluster member to which a service instance belongs. The node's history needs that
 * member in order to record an event about the instance, such as its removal from load balancing.
 */
public final class HistoryMemberLookup {
    private HistoryMemberLookup() {}

    /**
     * Returns the location of an instance for log messages: its site if it is remote, and otherwise
     * its node.
     */
    public static Object where(CatalogEntry entry) {
        return entry.site().isPresent() ? entry.site().get() : entry.node();
    }

    /**
     * Returns the member to name in a history entry about an instance. If a node such as an agent
     * only registers the instance for another process, the result is a placeholder member with just
     * that instance. The entry then does not read as a failure of the agent.
     */
    public static Optional<Member> of(GossipDiscovery node, CatalogEntry entry) {
        if (entry.isExternal()) {
            NodeMetadata only = new NodeMetadata(1, new TreeMap<>(), List.of(entry.instance()));
            MemberStatus status = entry.state().mayHaveStopped() ? MemberStatus.SUSPECT : MemberStatus.ALIVE;
            return Optional.of(new Member(entry.node(), status, 0, Optional.of(only)));
        }
        return node.members().stream()
                .filter(it -> it.id().equals(entry.node()))
                .findAny();
    }
}
