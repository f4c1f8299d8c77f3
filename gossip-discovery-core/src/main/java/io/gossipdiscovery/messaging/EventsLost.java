package io.gossipdiscovery.messaging;

import io.gossipdiscovery.model.NodeId;

/**
 * Notification that this node may have missed events and cannot recover them, for example after a
 * long partition or a crash of the publisher.
 *
 * @param publisher the node whose events may be missing. If this node has started again after a
 *     failure, it is this node, and both numbers are 0: events of all publishers may be missing
 * @param from number of the first event that may be missing
 * @param to number of the last event that may be missing
 */
public record EventsLost(NodeId publisher, long from, long to) {}
