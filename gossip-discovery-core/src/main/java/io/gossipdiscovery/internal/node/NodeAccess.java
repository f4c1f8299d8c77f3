package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.NodeInspector;
import io.gossipdiscovery.internal.transport.seeds.Seeds;

import java.util.List;

/** Gives the other modules of this project access to the parts of a node that are not API. */
public final class NodeAccess {

    private NodeAccess() {}

    /** Starts a node as {@link GossipDiscovery#start} does, but from its internal configuration. */
    public static GossipDiscovery start(NodeConfig config, SeedSource... moreSeeds) {
        return NodeStarter.SOCKETS.start(config, Seeds.of(config.seeds(), List.of(moreSeeds)));
    }

    /** Returns the configuration, the history and the other internal diagnostics of a node. */
    public static NodeInspector inspect(GossipDiscovery node) {
        return (NodeInspector) node.diagnostics();
    }
}
