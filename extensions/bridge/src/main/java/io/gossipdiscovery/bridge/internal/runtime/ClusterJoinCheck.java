package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.GossipDiscovery;

/**
 * Decides whether a bridge has found its cluster, and may therefore answer that a service does not
 * exist. While a seed is missing and no application has been seen, it may know only other bridges.
 * It then answers with an error, so that clients keep their addresses. Thread-safe.
 */
public final class ClusterJoinCheck {

    private final GossipDiscovery node;
    private volatile boolean isOver;

    public ClusterJoinCheck(GossipDiscovery node) {
        this.node = node;
        // On one machine, most of the default seeds are always missing.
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
