package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.model.Address;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Receives packets and connection events on the event loop. Buffers are valid only during the call.
 */
public interface TransportListener {
    /**
     * Handles a received packet.
     *
     * @return whether the packet was a ping that a member addressed to this process. A connection
     *     for detecting crashes ({@link Frame#LIFELINE}) is kept open only after such a ping
     */
    boolean packetReceived(TransportKind transport, Address from, ByteBuffer packet);

    /** Reports what happened to a TCP connection that this node opened. */
    void tcpChanged(Address to, TcpOutcome event);

    /** Handles a read-only client's request for cluster state. Returns the response packets. */
    List<ByteBuffer> readOnlyRequestReceived(Address from, ByteBuffer request);

    /**
     * The node at this address says that it cannot decrypt the packets of this node. Anybody can
     * forge that.
     */
    void refusalReceived(Address from);

    /** A packet was dropped before the protocol saw it. */
    void packetRejected(Address from, DropReason reason);
}
