package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.config.SeedSource;
import io.gossipdiscovery.internal.config.NodeConfig;

import java.util.List;

/**
 * Starts nodes on a network. The Spring Boot starter uses a bean of this type if there is one,
 * which is how tests run without sockets.
 */
@FunctionalInterface
public interface NodeStarter {
    /** Starts nodes that use UDP and TCP sockets. */
    NodeStarter SOCKETS =
            (config, seeds) -> RunningNode.start(config, List.of(seeds), Network.SOCKETS);

    /**
     * Starts a node and returns when its port is open.
     *
     * @param moreSeeds the seeds to use in addition to those in the settings
     */
    RunningNode start(NodeConfig config, SeedSource... moreSeeds);
}
