package io.gossipdiscovery.internal.transport;

import java.io.Closeable;
import java.io.IOException;
import java.net.ProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A {@link SelectorProvider} that tracks the sockets and selectors of one event loop, so that they
 * can be closed if its thread dies. Netty would leave them open, and the node could not bind its
 * port again. Thread-safe.
 */
class OpenSockets extends SelectorProvider {
    private final SelectorProvider jdk = SelectorProvider.provider();
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();

    <S extends Closeable> S add(S socket) {
        open.add(socket);
        return socket;
    }

    void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // Ignore the failure, because the socket is being discarded anyway.
        }
        open.remove(socket);
    }

    /**
     * Closes all tracked sockets and selectors. The selectors must be closed too, because a socket
     * does not release its port while it is registered with one.
     */
    void closeAll() {
        open.forEach(this::close);
    }

    @Override
    public AbstractSelector openSelector() throws IOException {
        return add(jdk.openSelector());
    }

    @Override
    public SocketChannel openSocketChannel() throws IOException {
        return add(jdk.openSocketChannel());
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() throws IOException {
        return add(jdk.openServerSocketChannel());
    }

    @Override
    public DatagramChannel openDatagramChannel() throws IOException {
        return add(jdk.openDatagramChannel());
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) throws IOException {
        return add(jdk.openDatagramChannel(family));
    }

    @Override
    public Pipe openPipe() throws IOException {
        return jdk.openPipe();
    }
}
