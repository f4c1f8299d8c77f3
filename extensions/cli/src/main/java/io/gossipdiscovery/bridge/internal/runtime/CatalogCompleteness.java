package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.GossipDiscovery;

/**
 * Decides whether a bridge can be sure that a service does not exist if its catalog lacks it. That
 * is so once no seed is missing, or once the bridge has seen a peer that has registered instances.
 * Until then, queries for unknown services get an error, so that clients keep their cached
 * addresses. Thread-safe.
 */
public final class CatalogCompleteness {

    private final GossipDiscovery node;
    private volatile boolean isComplete;

    public CatalogCompleteness(GossipDiscovery node) {
        this.node = node;
    }

    /** Returns whether the catalog is complete now, or was at an earlier call. */
    public boolean isComplete() {
        if (!isComplete && (!node.diagnostics().joinStatus().lacksSeed() || hasMetApplication())) {
            isComplete = true;
        }
        return isComplete;
    }

    private boolean hasMetApplication() {
        return node.members().stream().skip(1).anyMatch(it -> !it.instances().isEmpty());
    }
}
