package io.gossipdiscovery.internal.swim.runtime;

import io.gossipdiscovery.model.Address;
import java.nio.ByteBuffer;

/**
 * Sends packets for the protocol. Each call is best effort, returns at once and must not call back
 * into the protocol. The buffer is reused: copy what must be kept.
 */
public interface Outbox {
    /** Sends a packet by UDP. */
    void sendUdp(Address to, ByteBuffer packet);

    /**
     * Sends a packet over a new TCP connection. If the connection is accepted or refused, the
     * transport later calls {@code Swim.tcpChanged}. It reports no timeout or other failure.
     */
    void sendTcp(Address to, ByteBuffer packet);

    /**
     * Sends the packet over a TCP connection that then stays open to detect a crash of the peer. If
     * it breaks, the transport reports {@link TcpOutcome#LIFELINE_BROKEN}. At most one per address.
     */
    void openLifeline(Address to, ByteBuffer packet);

    /** Closes the connection that {@link #openLifeline} opened to an address, if there is one. */
    void closeLifeline(Address to);
}
