package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.model.Address;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * Accepts TCP connections, each carrying one packet. Members get replies over a new connection;
 * only tools that query this node get them on the same one. Used on the event loop.
 */
final class TcpServer extends ChannelInboundHandlerAdapter {
    /**
     * Maximum heap for all packets that have not arrived completely, and so are not authenticated.
     * Beyond it, the oldest connections are closed.
     */
    private static final int MAX_UNAUTHENTICATED_BYTES = 3 * WireFormat.MAX_TCP_BYTES;

    /** Maximum heap for the requests of read-only clients that wait for their turn. */
    private static final int MAX_WAITING_BYTES = 2 * WireFormat.MAX_TCP_BYTES;

    /**
     * The maximum total size of the responses that are buffered because clients have not read them
     * yet. Above this limit, the oldest connections are closed. A single response may exceed the
     * limit.
     */
    private static final int MAX_UNREAD_ANSWER_BYTES = 4 << 20;

    /**
     * How long to wait before trying again if the server fails to accept a connection, for example
     * because no file descriptor is left.
     */
    private static final long RETRY_SECONDS = 1;

    /** The longest pause between two answers, because an answer also seems to take long if the process is paused. */
    static final long MAX_REST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    final EventLoopThread eventLoop;
    final TcpLimits limits;
    final TransportListener listener;

    // Each kind of connection has its own limit, so that one kind cannot crowd out another.
    final ConnectionLimit unauthenticated;
    final ConnectionLimit waiting;
    final ConnectionLimit answers;
    final ConnectionLimit lifelines;

    /** The earliest time for the next answer to a read-only client. */
    long restedNanos = System.nanoTime();

    TcpServer(EventLoopThread eventLoop, TcpLimits limits, TransportListener listener) {
        this.eventLoop = eventLoop;
        this.limits = limits;
        this.listener = listener;
        int perHost = limits.inboundPerHost();
        unauthenticated = new ConnectionLimit(limits.inbound(), perHost, MAX_UNAUTHENTICATED_BYTES);
        // All clients behind a load balancer have its address.
        waiting = new ConnectionLimit(limits.inbound(), limits.inbound(), MAX_WAITING_BYTES);
        answers = new ConnectionLimit(limits.inbound(), perHost, MAX_UNREAD_ANSWER_BYTES);
        lifelines = new ConnectionLimit(limits.lifelines(), limits.lifelines(), 0);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel channel = (Channel) accepted;
        InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
        Address from = Address.of(remote.getAddress(), Math.max(1, remote.getPort()));
        new InboundConnection(this, channel, from).start();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        eventLoop.channelFailed(cause);
        if (context.channel().config().isAutoRead()) {
            context.channel().config().setAutoRead(false);
            eventLoop.schedule(() -> context.channel().config().setAutoRead(true), RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }
}
