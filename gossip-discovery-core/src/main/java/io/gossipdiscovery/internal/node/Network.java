package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.SocketTransport;
import io.gossipdiscovery.internal.transport.TcpLimits;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spi.TcpProbe;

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
     * Returns whether the port of an instance accepts a connection in time. Blocks. By default it
     * does, because a network in memory carries only gossip.
     */
    default boolean accepts(Instance instance, Duration timeout) {
        return true;
    }

    /** Returns a network that uses real UDP and TCP sockets, with the given limits for TCP. */
    static Network sockets(TcpLimits limits) {
        return new Network() {
            @Override
            public Transport bind(EventLoopThread eventLoop, InetAddress ip, int port)
                    throws IOException {
                return SocketTransport.bind(eventLoop, ip, port, limits);
            }

            @Override
            public boolean accepts(Instance instance, Duration timeout) {
                return TcpProbe.once(instance.host(), instance.port(), timeout)
                        == TcpProbe.Result.ACCEPTED;
            }
        };
    }
}
