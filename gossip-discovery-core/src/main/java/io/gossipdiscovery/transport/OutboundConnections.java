package io.gossipdiscovery.transport;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.transport.Counters.Count;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;

import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Opens TCP connections to peers: one per packet, plus lifelines. A lifeline stays open and idle
 * after its first packet. When a process dies, the kernel closes its lifelines, so peers notice at
 * once. Used on the event loop.
 */
final class OutboundConnections {
    private final EventLoopThread eventLoop;
    private final TcpLimits limits;
    private final InetAddress ownIp;
    private final Counters counters;
    private final Map<Address, Channel> lifelines = new HashMap<>();

    /** Number of packets that are being sent. */
    private int sending;

    @SuppressWarnings("NullAway.Init") // set by open
    private TransportListener listener;

    OutboundConnections(EventLoopThread eventLoop, TcpLimits limits, InetAddress ownIp) {
        this.eventLoop = eventLoop;
        this.limits = limits;
        this.ownIp = ownIp;
        counters = eventLoop.counters();
    }

    void open(TransportListener listener) {
        this.listener = listener;
    }

    /** Sends a copy of the packet over a new connection. */
    void send(Address to, ByteBuffer packet) {
        if (sending >= limits.outbound() || packet.remaining() > TcpTransport.MAX_BYTES) {
            counters.add(Count.TCP_DROPPED, 1);
            return;
        }
        sending++;
        byte[] frame = frame(TcpTransport.PREAMBLE, packet);
        connect(to, connecting -> write(connecting, to, frame));
    }

    private void write(ChannelFuture connecting, Address to, byte[] frame) {
        Channel channel = connecting.channel();
        if (!isConnected(connecting)) {
            sending--;
            counters.add(Count.TCP_FAILED, 1);
            close(channel);
            if (isRefused(connecting.cause())) {
                listener.tcpRefused(to);
            }
            return;
        }
        long timeoutNanos = limits.frameTimeout().toNanos();
        eventLoop.loop().schedule(() -> channel.close(), timeoutNanos, TimeUnit.NANOSECONDS);
        channel.writeAndFlush(Unpooled.wrappedBuffer(frame))
                .addListener(
                        written -> {
                            sending--;
                            channel.close();
                            if (written.isSuccess()) {
                                counters.add(Count.TCP_SENT, 1);
                                counters.add(Count.TCP_BYTES_SENT, frame.length);
                                listener.tcpAccepted(to);
                            } else {
                                counters.add(Count.TCP_FAILED, 1);
                            }
                        });
    }

    /**
     * Opens a long-lived connection to detect a crash of the peer, and sends one packet over it.
     * Notifies the listener if the connection fails, but not if this node closes it.
     */
    void openLifeline(Address to, ByteBuffer packet) {
        closeLifeline(to);
        byte[] frame = frame(TcpTransport.LIFELINE_PREAMBLE, packet);
        Channel opening =
                connect(
                        to,
                        connecting -> {
                            Channel channel = connecting.channel();
                            if (isConnected(connecting)) {
                                counters.add(Count.LIFELINES_OPENED, 1);
                                TcpTransport.keepAlive(channel);
                                channel.closeFuture().addListener(closed -> ended(to, channel));
                                channel.writeAndFlush(Unpooled.wrappedBuffer(frame));
                            } else {
                                close(channel);
                                ended(to, channel);
                            }
                        });
        lifelines.put(to, opening);
    }

    void closeLifeline(Address to) {
        Channel channel = lifelines.remove(to);
        if (channel != null) {
            close(channel);
        }
    }

    private void ended(Address to, Channel lifeline) {
        if (lifelines.remove(to, lifeline)) {
            counters.add(Count.LIFELINES_BROKEN, 1);
            listener.lifelineBroken(to);
        }
    }

    /** Connects to another node, then runs the callback on the event loop. */
    private Channel connect(Address to, Consumer<ChannelFuture> callback) {
        InetAddress ip = to.inet();
        // Skip the local bind for same-host peers: it is slow with thousands of open connections.
        InetSocketAddress from = ip.equals(ownIp) ? null : new InetSocketAddress(ownIp, 0);
        ChannelFuture connecting =
                new Bootstrap()
                        .group(eventLoop.loop())
                        .channelFactory(eventLoop.sockets())
                        .option(ChannelOption.ALLOCATOR, EventLoopThread.BUFFERS)
                        .option(ChannelOption.SO_REUSEADDR, true) // lets a restart reuse the port
                        .option(
                                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                                (int) limits.connectTimeout().toMillis())
                        .handler(eventLoop.lastHandler())
                        .connect(new InetSocketAddress(ip, to.port()), from);
        // If Netty cannot create a socket, the future completes on another thread.
        connecting.addListener(done -> eventLoop.execute(() -> callback.accept(connecting)));
        return connecting.channel();
    }

    /**
     * Returns whether the connection succeeded and is not a TCP self-connect. A self-connect occurs
     * if the kernel chooses the target port as the local port.
     */
    private static boolean isConnected(ChannelFuture connecting) {
        Channel channel = connecting.channel();
        return connecting.isSuccess()
                && !Objects.equals(channel.localAddress(), channel.remoteAddress());
    }

    /** Returns whether the connection was refused: the host is up, but the port is closed. */
    private static boolean isRefused(Throwable cause) {
        return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
    }

    /**
     * Closes the channel only if it is open, because {@code close()} throws if Netty failed to
     * create the socket.
     */
    private static void close(Channel channel) {
        if (channel.isOpen()) {
            channel.close();
        }
    }

    /**
     * Returns the bytes to write to a TCP connection: the preamble, the length of the packet and a
     * copy of the packet.
     *
     * @param preamble magic number that tells the receiver which kind of connection this is
     */
    private static byte[] frame(int preamble, ByteBuffer packet) {
        return ByteBuffer.allocate(TcpTransport.HEADER_BYTES + packet.remaining())
                .putInt(preamble)
                .putInt(packet.remaining())
                .put(packet.duplicate())
                .array();
    }
}
