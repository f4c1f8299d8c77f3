package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.Objects;

/**
 * An instance in the catalog, and what this node knows about it. Immutable.
 *
 * @param node the node that has registered the instance
 * @param instance the instance as that node has registered it
 * @param state what this node concludes from the registration, the state of that node, and its own
 *     checks of the port
 * @param isRegistered whether a live member has registered the instance. If none does, it stays in
 *     the catalog until it is known to have ended
 * @param isAnswering whether a recent check of the port suggests that the instance is running. Only
 *     instances that nobody confirms are checked
 * @param keepsShare whether the instance still gets its full share of the calls, because only gossip may fail: it
 *     {@linkplain #isAnswering answers}, the gossip port of the same host has been silent for less than 90 seconds, and
 *     the calls of this application to it, if any, get answers other than 502 to 504
 * @since 0.1.0
 */
@UnstableApi
public record CatalogEntry(
        NodeId node,
        Instance instance,
        InstanceState state,
        boolean isRegistered,
        boolean isAnswering,
        boolean keepsShare) {

    /** Checks that no value is null. */
    public CatalogEntry {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(instance, "instance");
    }

    /** Returns whether the instance's status is {@code UP}. */
    public boolean isUp() {
        return instance.status() == InstanceStatus.UP;
    }

    /** Returns whether the instance is about to stop, but still accepts calls. */
    public boolean isDraining() {
        return instance.status() == InstanceStatus.DRAINING;
    }
}
