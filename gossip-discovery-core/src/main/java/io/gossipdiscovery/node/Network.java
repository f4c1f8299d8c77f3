package io.gossipdiscovery.node;

import io.gossipdiscovery.transport.EventLoopThread;
import io.gossipdiscovery.transport.SocketTransport;
import io.gossipdiscovery.transport.TcpLimits;
import io.gossipdiscovery.transport.Transport;

import java.io.IOException;
import java.net.InetAddress;

/** Carries packets between nodes, through sockets or, in tests, in memory. */
@FunctionalInterface
public interface Network {
    /** Uses UDP and TCP sockets, with the default limits for TCP. */
    Network SOCKETS = sockets(TcpLimits.DEFAULT);

    /**
     * Opens a port.
     *
     * @param eventLoop the event loop of the node
     * @param port 0 to use any free port
     * @throws IOException if the port cannot be opened; the node then tries the next one of its
     *     range
     */
    Transport bind(EventLoopThread eventLoop, InetAddress ip, int port) throws IOException;

    /** Returns a network that uses real UDP and TCP sockets, with the given limits for TCP. */
    static Network sockets(TcpLimits limits) {
        return (eventLoop, ip, port) -> SocketTransport.bind(eventLoop, ip, port, limits);
    }
}
