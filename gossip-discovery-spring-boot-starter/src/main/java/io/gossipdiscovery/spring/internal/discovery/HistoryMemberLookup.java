package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeMetadata;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Determines the member to which a history entry about calls to an instance is attributed. */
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
     * Returns the member to name in the event history. An instance that a node announces for
     * another process gets a synthetic member, so that its failures are not attributed to that
     * node.
     */
    public static Optional<Member> of(GossipDiscovery node, CatalogEntry entry) {
        if (entry.isHeld()) {
            NodeMetadata only = new NodeMetadata(1, new TreeMap<>(), List.of(entry.instance()));
            return Optional.of(new Member(entry.node(), entry.status(), 0, Optional.of(only)));
        }
        return node.members().stream().filter(it -> it.id().equals(entry.node())).findAny();
    }
}
