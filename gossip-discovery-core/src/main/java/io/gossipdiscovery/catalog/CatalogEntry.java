package io.gossipdiscovery.catalog;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

/**
 * An instance in the catalog. Immutable.
 *
 * @param node the node that runs the instance
 * @param status ALIVE, or SUSPECT if callers should avoid that node
 */
public record CatalogEntry(NodeId node, MemberStatus status, Instance instance) {

    /** Returns whether the instance is {@code UP} and its node is {@code ALIVE}. */
    public boolean isTrusted() {
        return isUp() && status == MemberStatus.ALIVE;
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
