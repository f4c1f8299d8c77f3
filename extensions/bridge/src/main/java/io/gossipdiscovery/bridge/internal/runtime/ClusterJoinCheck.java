package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.GossipDiscovery;

/**
 * Decides whether a bridge has found its cluster, and can therefore be sure that an unknown service
 * does not exist. The cluster counts as found once all seeds are live members, or once the bridge
 * has seen a peer that has registered instances. Until then, queries for unknown services get an
 * error, so that clients keep their cached addresses. Thread-safe.
 */
public final class ClusterJoinCheck {

    private final GossipDiscovery node;
    private volatile boolean isOver;

    public ClusterJoinCheck(GossipDiscovery node) {
        this.node = node;
        // A node on loopback counts as joined at once. Its default seeds are a range of local
        // ports, most of which are unused, so some seeds would always be missing.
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
