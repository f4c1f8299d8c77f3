package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.GossipDiscovery;

/**
 * Decides whether a bridge has found its cluster, and may therefore answer that a service does not
 * exist. While a seed is missing and no application has been seen, the bridge may know only other
 * bridges. It then answers queries for unknown services with an error, so that clients keep their
 * cached addresses. Thread-safe.
 */
public final class ClusterJoinCheck {

    private final GossipDiscovery node;
    private volatile boolean isOver;

    public ClusterJoinCheck(GossipDiscovery node) {
        this.node = node;
        // Skip the check on loopback, where most of the default seed ports are always unused.
        isOver = node.self().address().isLoopback();
    }

    /** Returns whether the node has found its cluster, now or at an earlier call. */
    public boolean isOver() {
        if (!isOver && (node.diagnostics().explainSeeds().isEmpty() || hasMetApplication())) {
            isOver = true;
        }
        return isOver;
    }

    private boolean hasMetApplication() {
        return node.members().stream().skip(1).anyMatch(it -> !it.instances().isEmpty());
    }
}
