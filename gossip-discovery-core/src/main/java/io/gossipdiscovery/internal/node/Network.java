package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.join.SeedAnswer;
import io.gossipdiscovery.internal.transport.EventLoopThread;
import io.gossipdiscovery.internal.transport.PortProbe;
import io.gossipdiscovery.internal.transport.SocketTransport;
import io.gossipdiscovery.internal.transport.TcpLimits;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.util.function.Consumer;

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

    /** Starts a check by opening a TCP connection to the port of an instance. Event loop only. */
    default void probe(PortCheckScheduler.Check check, PortProbe.Threads threads, Consumer<TcpProbe.Result> listener) {
        new PortProbe(check.target().host(), check.target().port(), threads, listener)
                .checkProgram(check.instance().secure(), PortCheckScheduler.TIMEOUT);
    }

    /** Finds out what runs at the address of a seed, for a node that advertises {@code self}. Blocks. */
    default SeedAnswer identify(NodeClient client, Address seed, Address self) {
        return client.identify(seed, self);
    }

    /** Returns a network that uses real UDP and TCP sockets, with the given limits for TCP. */
    static Network sockets(TcpLimits limits) {
        return (eventLoop, ip, port) -> SocketTransport.bind(eventLoop, ip, port, limits);
    }
}
