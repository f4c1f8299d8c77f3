package io.gossipdiscovery.transport;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.swim.message.Rejection;
import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.swim.runtime.TcpEvent;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * Receives packets and connection events on the event loop. Buffers are valid only during the call.
 */
public interface TransportListener {
    /**
     * Handles a packet. Returns false if decryption fails; the caller then closes the connection.
     */
    boolean packetReceived(TransportKind transport, Address from, ByteBuffer packet);

    /** Reports what happened to a TCP connection that this node opened. */
    void tcpChanged(Address to, TcpEvent event);

    /** Handles a read-only client's request for cluster state. Returns the response packets. */
    List<ByteBuffer> viewRequested(Address from, ByteBuffer request);

    /** A packet was dropped before the protocol saw it. */
    void packetRejected(Address from, Rejection reason);
}
