package io.gossipdiscovery.transport;

import io.gossipdiscovery.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.swim.message.Rejection;
import io.gossipdiscovery.swim.message.WireFormat;
import io.gossipdiscovery.transport.Counters.Count;
import io.netty.channel.nio.NioIoOps;

import jdk.net.ExtendedSocketOptions;

import java.io.EOFException;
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
 *
 * <p>Frame format: a 4-byte magic number (the preamble), a 4-byte length, then the packet.
 */
final class TcpTransport extends LoopSocket<ServerSocketChannel> {
    /**
     * The first four bytes ({@code GDS1}) sent on an ordinary connection. They tell the receiver
     * that the connection carries one packet and then closes.
     */
    static final int PREAMBLE = 0x47445331;

    /**
     * The first four bytes ({@code GDL1}) of a lifeline, a TCP connection that stays open. If it
     * breaks, the node that opened it learns at once that the peer may have crashed.
     */
    static final int LIFELINE_PREAMBLE = 0x47444c31;

    /**
     * The first four bytes ({@code GDV1}) sent by a client that only reads the cluster state and is
     * not a member. They tell this node to reply on the same connection.
     */
    static final int READER_PREAMBLE = 0x47445631;

    /** Size of the TCP frame header: a 4-byte magic number and a 4-byte packet length. */
    static final int HEADER_BYTES = 8;

    /** Maximum size of a packet, encrypted or not. */
    static final int MAX_BYTES = WireFormat.MAX_TCP_BYTES + PacketCipher.ADDED_BYTES;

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

    TcpTransport(EventLoopThread eventLoop, TcpLimits limits) {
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
    void received(ByteBuffer packet) {
        eventLoop.counters().add(Count.TCP_RECEIVED, 1);
        eventLoop.counters().add(Count.TCP_BYTES_RECEIVED, HEADER_BYTES + packet.remaining());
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
                            .filter(InboundConnection::isUnfinished)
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
    void dataReceived(InboundConnection connection) {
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

    /**
     * Turns on TCP keepalive: the kernel probes an idle connection. This shows whether the other
     * machine is still there, and keeps firewalls from dropping the connection.
     */
    static void keepAlive(SocketChannel socket) throws IOException {
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 120); // seconds
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 10); // seconds
            socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
        }
    }

    /** Throws an exception if a connection that must stay idle was closed or has received data. */
    static void checkIdle(SocketChannel socket) throws IOException {
        if (socket.read(ByteBuffer.allocate(1)) != 0) {
            throw new EOFException();
        }
    }

    /**
     * Returns the bytes to write to a TCP connection: the preamble, the length of the packet and a
     * copy of the packet.
     *
     * @param preamble magic number that tells the receiver which kind of connection this is
     */
    static ByteBuffer frame(int preamble, ByteBuffer packet) {
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + packet.remaining());
        return frame.putInt(preamble).putInt(packet.remaining()).put(packet.duplicate()).flip();
    }
}
