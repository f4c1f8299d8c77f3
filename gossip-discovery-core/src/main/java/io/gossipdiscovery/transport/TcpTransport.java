package io.gossipdiscovery.transport;

import io.gossipdiscovery.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.swim.message.Rejection;
import io.gossipdiscovery.swim.message.WireFormat;
import io.gossipdiscovery.transport.Counters.Count;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;

import jdk.net.ExtendedSocketOptions;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Accepts TCP connections, each carrying one packet. Only read-only clients get a reply on the same
 * connection. Used on the event loop, except for {@link #bind} and {@link #close}.
 *
 * <p>Frame format: a 4-byte magic number (the preamble), a 4-byte length, then the packet.
 */
final class TcpTransport {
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

    private static final ChannelOption<Integer> KEEPALIVE_IDLE_SECONDS =
            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE);

    private static final ChannelOption<Integer> KEEPALIVE_INTERVAL_SECONDS =
            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL);

    private static final ChannelOption<Integer> KEEPALIVE_PROBES =
            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT);

    private final EventLoopThread eventLoop;
    private final TcpLimits limits;

    /** Inbound connections, least recently active first. */
    private final Set<InboundConnection> inbound = new LinkedHashSet<>();

    private int inboundLifelines;

    @SuppressWarnings("NullAway.Init") // set by bind
    private Channel server;

    @SuppressWarnings("NullAway.Init") // set by open
    private TransportListener listener;

    TcpTransport(EventLoopThread eventLoop, TcpLimits limits) {
        this.eventLoop = eventLoop;
        this.limits = limits;
    }

    /** Opens the port, but accepts no connection before {@link #open}. Returns the port. */
    int bind(InetAddress ip, int port) throws IOException {
        ServerBootstrap bootstrap =
                new ServerBootstrap()
                        .group(eventLoop.loop())
                        .channelFactory(NioServerSocketChannel::new)
                        .option(ChannelOption.AUTO_READ, false)
                        .option(ChannelOption.SO_BACKLOG, BACKLOG)
                        .option(ChannelOption.SO_REUSEADDR, true) // so that a restart works at once
                        .handler(eventLoop.lastHandler())
                        .childOption(ChannelOption.ALLOCATOR, EventLoopThread.BUFFERS)
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        channel.pipeline()
                                                .addLast(connection(channel))
                                                .addLast(eventLoop.lastHandler());
                                    }
                                });
        server = SocketTransport.bind(bootstrap, ip, port);
        return ((InetSocketAddress) server.localAddress()).getPort();
    }

    private InboundConnection connection(Channel channel) {
        InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
        Address from = Address.of(remote.getAddress(), remote.getPort());
        return new InboundConnection(this, channel, from, limits.frameTimeout());
    }

    void open(TransportListener listener) {
        this.listener = listener;
        server.config().setAutoRead(true);
    }

    void close() {
        server.close().awaitUninterruptibly();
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
     * Tracks an inbound connection until {@link #release}. At a connection limit, evicts the
     * longest-idle connection whose packet is incomplete. Returns false if there is none to evict.
     */
    boolean acquire(InboundConnection connection) {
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
            release(idle.get()); // frees its place before Netty reports it as closed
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
        inbound.remove(connection);
    }

    /**
     * Admits an idle connection that a peer keeps open to notice at once if this process crashes.
     * Returns false if this node already has the maximum number of such connections.
     */
    boolean acquireLifeline(Channel channel) {
        if (inboundLifelines >= limits.lifelines()) {
            return false;
        }
        inboundLifelines++;
        channel.closeFuture().addListener(closed -> inboundLifelines--);
        keepAlive(channel);
        return true;
    }

    /**
     * Turns on TCP keepalive: the kernel probes an idle connection. This shows whether the other
     * machine is still there, and keeps firewalls from dropping the connection.
     */
    static void keepAlive(Channel channel) {
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        channel.config().setOption(KEEPALIVE_IDLE_SECONDS, 120);
        channel.config().setOption(KEEPALIVE_INTERVAL_SECONDS, 10);
        channel.config().setOption(KEEPALIVE_PROBES, 3);
    }
}
