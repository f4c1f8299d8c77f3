package io.gossipdiscovery.spring;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import java.time.Duration;

/** Creates lifecycles whose nodes use the real network and have the shortest join timeout. */
public final class Lifecycles {
    private Lifecycles() {}

    public static NodeLifecycle of(NodeConfig config, Duration grace) {
        return new NodeLifecycle(config, grace, Duration.ZERO, Node::start);
    }
}
