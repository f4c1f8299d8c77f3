package io.gossipdiscovery.spring.internal.node;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Network;
import io.gossipdiscovery.internal.node.Node;
import java.util.List;

/**
 * Starts the application's node. A bean of this type replaces {@link #SOCKETS}, which is how
 * {@code @GossipTest} runs the node on a network in memory.
 */
@FunctionalInterface
public interface NodeStarter {
    /** Starts nodes that use UDP and TCP sockets. */
    NodeStarter SOCKETS = (config, seeds) -> Node.start(config, List.of(seeds), Network.SOCKETS);

    /**
     * Starts a node and returns when its port is open.
     *
     * @param moreSeeds the seeds to use in addition to those in the properties
     */
    Node start(NodeConfig config, SeedSource... moreSeeds);
}
