package io.gossipdiscovery.internal.swim.runtime;

import io.gossipdiscovery.model.NodeId;

/**
 * Says that the data which one node sends by TCP does not arrive at another, although the two reach
 * each other by UDP. One of them is this node.
 */
public record TcpFault(NodeId sender, NodeId receiver) {}
