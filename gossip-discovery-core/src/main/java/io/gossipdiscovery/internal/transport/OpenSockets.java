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
 * Opens and remembers the JDK's sockets and selectors of one event loop. If an error ends the
 * thread, Netty leaves them open, and the node could not use its port again. Thread-safe.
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
            // nothing more can be done with it
        }
        open.remove(socket);
    }

    /** Closes the selectors too: a socket keeps its port until its selector has released it. */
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
