package io.gossipdiscovery.catalog;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

/**
 * An instance in the catalog, and the state of its node. Immutable.
 *
 * @param node the node that runs the instance
 * @param status SUSPECT if that node is {@linkplain Member#isUnresponsive unresponsive}, DEAD if it
 *     is {@linkplain Catalog#lost lost}, otherwise ALIVE
 * @param isFlapping whether that node has failed and come back several times
 * @param instance what that node has announced
 */
public record CatalogEntry(
        NodeId node, MemberStatus status, boolean isFlapping, Instance instance) {

    /** Returns whether the instance's status is {@code UP}. */
    public boolean isUp() {
        return instance.status() == InstanceStatus.UP;
    }

    /** Returns whether the instance is about to stop, but still accepts calls. */
    public boolean isDraining() {
        return instance.status() == InstanceStatus.DRAINING;
    }
}
