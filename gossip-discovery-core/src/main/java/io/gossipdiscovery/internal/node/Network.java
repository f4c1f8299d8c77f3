package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.catalog.PortChecks;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.SocketTransport;
import io.gossipdiscovery.internal.transport.TcpLimits;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.model.Instance;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;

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

    /**
     * Checks whether an instance is running by opening a TCP connection to its port. This method
     * blocks.
     */
    default TcpProbe.Result probe(PortChecks.InstanceCheck check, Duration timeout) {
        Instance it = check.instance();
        return TcpProbe.ofProgram(it.host(), it.port(), it.secure(), timeout);
    }

    /** Returns a network that uses real UDP and TCP sockets, with the given limits for TCP. */
    static Network sockets(TcpLimits limits) {
        return (eventLoop, ip, port) -> SocketTransport.bind(eventLoop, ip, port, limits);
    }
}
