package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.GossipDiscovery;

/**
 * Tells whether a bridge may deny that a service exists. It may not while a seed is missing and it
 * has met no application, because it may have found only itself and other bridges. After an error,
 * clients keep the addresses that they have. Thread-safe.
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
