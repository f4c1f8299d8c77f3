package io.gossipdiscovery.internal.swim.runtime;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.NodeId;

/**
 * Says that the data which one node sends by a transport does not arrive at another, although the
 * two reach each other by the other transport. One of them is this node. For UDP, it is not known
 * which of the two directions fails.
 */
public record TransportFault(TransportKind transport, NodeId sender, NodeId receiver) {}
