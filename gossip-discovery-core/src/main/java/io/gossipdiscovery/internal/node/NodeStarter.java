package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;

/**
 * Starts nodes on a network. The Spring Boot starter uses a bean of this type if there is one,
 * which is how tests run without sockets.
 */
@FunctionalInterface
public interface NodeStarter {
    /** Starts nodes that use UDP and TCP sockets. */
    NodeStarter SOCKETS = (config, seeds) -> RunningNode.start(config, seeds, Network.SOCKETS);

    /**
     * Starts a node, with the same errors as {@link GossipDiscovery#start}.
     *
     * @param seeds used instead of those in the settings, see {@link SeedLists#of}
     */
    GossipDiscovery start(NodeConfig config, SeedSource seeds);
}
