package io.gossipdiscovery.swim.message;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;

import java.util.List;

/**
 * A decoded packet: one message, and the rumors that travel with it.
 *
 * @param from the source address; behind NAT this differs from the sender's own address
 * @param sender the sender's id as stated in the header
 * @param targetGeneration the receiver's {@link NodeId#generation}, which lets a restarted node
 *     drop packets meant for its previous run; or {@link WireFormat#ANY_GENERATION}
 */
public record Packet(
        TransportKind transport,
        Address from,
        NodeId sender,
        long targetGeneration,
        Message message,
        List<Rumor> rumors) {}
