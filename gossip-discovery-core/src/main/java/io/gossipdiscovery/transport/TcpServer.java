package io.gossipdiscovery.transport;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.swim.message.Rejection;
import io.gossipdiscovery.transport.Counters.Count;
import io.netty.channel.nio.NioIoOps;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Accepts TCP connections, each carrying one packet. Members get replies over a new connection;
 * only tools that query this node get them on the same one. Used on the event loop, except for
 * {@link #bind} and {@link #close}.
 */
final class TcpServer extends LoopSocket<ServerSocketChannel> {

    /** Maximum number of connections that wait in the kernel to be accepted. */
    private static final int BACKLOG = 256;

    /** Maximum number of connections accepted per event loop iteration. */
    private static final int MAX_ACCEPTS = 16;

    /**
     * Pause after accepting a connection failed, for example because no file descriptor is left.
     */
    private static final long RETRY_SECONDS = 1;

    private final TcpLimits limits;

    /** Inbound connections, least recently active first. */
    private final Set<InboundConnection> inbound = new LinkedHashSet<>();

    private final Set<InboundConnection> lifelines = new HashSet<>();

    @SuppressWarnings("NullAway.Init") // set by open
    private TransportListener listener;

    TcpServer(EventLoopThread eventLoop, TcpLimits limits) {
        super(eventLoop);
        this.limits = limits;
    }

    /** Opens the port, but accepts no connection before {@link #open}. Returns the port. */
    int bind(InetAddress ip, int port) throws IOException {
        use(ServerSocketChannel.open());
        socket().setOption(StandardSocketOptions.SO_REUSEADDR, true); // a restart works at once
        socket().bind(new InetSocketAddress(ip, port), BACKLOG);
        return ((InetSocketAddress) socket().getLocalAddress()).getPort();
    }

    void open(TransportListener listener) {
        this.listener = listener;
        waitFor(NioIoOps.ACCEPT);
    }

    @Override
    void onReady() throws IOException {
        for (int i = 0; i < MAX_ACCEPTS; i++) {
            SocketChannel accepted = socket().accept();
            if (accepted == null) {
                return;
            }
            InetSocketAddress remote = (InetSocketAddress) accepted.getRemoteAddress();
            Address from = Address.of(remote.getAddress(), Math.max(1, remote.getPort()));
            InboundConnection connection = new InboundConnection(this, from, limits.frameTimeout());
            connection.use(accepted);
            if (acquire(connection)) {
                connection.proceed();
            } else {
                connection.reject(Rejection.CAPACITY);
            }
        }
    }

    @Override
    void onFailure(Throwable cause) {
        waitFor(NioIoOps.NONE);
        eventLoop.loop().schedule(() -> waitFor(NioIoOps.ACCEPT), RETRY_SECONDS, TimeUnit.SECONDS);
    }

    TransportListener listener() {
        return listener;
    }

    /** Counts a received packet. */
    void countPacket(ByteBuffer packet) {
        eventLoop.counters().add(Count.TCP_RECEIVED, 1);
        eventLoop.counters().add(Count.TCP_BYTES_RECEIVED, Frame.HEADER_BYTES + packet.remaining());
    }

    /**
     * Admits an inbound connection. At a connection limit, makes room by closing the one that has
     * been idle longest. Returns false if no room can be made.
     */
    private boolean acquire(InboundConnection connection) {
        long fromHost = inbound.stream().filter(connection::isFromSameHost).count();
        boolean isHostFull = fromHost >= limits.inboundPerHost();
        if (isHostFull || inbound.size() >= limits.inbound()) {
            Optional<InboundConnection> idle =
                    inbound.stream()
                            .filter(InboundConnection::isReading)
                            .filter(other -> !isHostFull || other.isFromSameHost(connection))
                            .findFirst();
            if (idle.isEmpty()) {
                return false;
            }
            idle.get().reject(Rejection.CAPACITY);
        }
        return inbound.add(connection);
    }

    /**
     * Records that a connection received data. When connections must be closed to make room, the
     * most recently active one is closed last.
     */
    void markActive(InboundConnection connection) {
        if (inbound.remove(connection)) {
            inbound.add(connection);
        }
    }

    void release(InboundConnection connection) {
        lifelines.remove(connection);
        inbound.remove(connection);
    }

    /**
     * Admits an idle connection that a peer keeps open to notice at once if this process crashes.
     * Returns false if this node already has the maximum number of such connections.
     */
    boolean acquireLifeline(InboundConnection connection) {
        inbound.remove(connection);
        return lifelines.size() < limits.lifelines() && lifelines.add(connection);
    }
}
