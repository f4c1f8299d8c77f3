package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.internal.transport.Counters.Count;
import io.gossipdiscovery.model.Address;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.timeout.WriteTimeoutHandler;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Opens TCP connections to peers: one per packet, plus lifelines. A lifeline stays open and idle
 * after its first packet. When a process dies, the kernel closes its lifelines, so peers notice at
 * once. Used on the event loop.
 */
final class OutboundConnections {
    /**
     * Maximum number of packets that are being sent to one address. Further ones are dropped, so
     * that one peer that never accepts or reads cannot take all connections.
     */
    private static final int MAX_PER_ADDRESS = 128;

    private final EventLoopThread eventLoop;
    private final Channels channels;
    private final TcpLimits limits;
    private final InetAddress ownIp;
    private final Counters counters;
    private final Map<Address, Connection> lifelines = new HashMap<>();
    private final List<Connection> unstarted = new ArrayList<>();

    /** Number of packets that are being sent. */
    private int sending;

    private final Map<Address, Integer> sendingTo = new HashMap<>();

    @SuppressWarnings("NullAway.Init") // set by open
    private TransportListener listener;

    OutboundConnections(EventLoopThread eventLoop, Channels channels, TcpLimits limits, InetAddress ownIp) {
        this.channels = channels;
        this.eventLoop = eventLoop;
        this.limits = limits;
        this.ownIp = ownIp;
        counters = eventLoop.counters();
    }

    void open(TransportListener listener) {
        this.listener = listener;
    }

    /** Copies the packet, and sends it over a new connection with the next {@link #flush}. */
    void send(Address to, ByteBuffer packet) {
        if (sending >= limits.outbound()
                || sendingTo.getOrDefault(to, 0) >= MAX_PER_ADDRESS
                || packet.remaining() > Frame.MAX_BYTES) {
            counters.add(Count.TCP_DROPPED, 1);
            return;
        }
        sending++;
        sendingTo.merge(to, 1, Integer::sum);
        unstarted.add(new Connection(to, packet, false));
    }

    /**
     * Opens a long-lived connection to detect a crash of the peer, and sends one packet over it.
     * Notifies the listener if the connection fails, but not if this node closes it.
     */
    void openLifeline(Address to, ByteBuffer packet) {
        closeLifeline(to);
        Connection lifeline = new Connection(to, packet, true);
        lifelines.put(to, lifeline);
        unstarted.add(lifeline);
    }

    void closeLifeline(Address to) {
        Connection lifeline = lifelines.remove(to);
        if (lifeline != null) {
            lifeline.close();
        }
    }

    /** Starts the connections that were requested since the last call. */
    void flush() {
        if (!unstarted.isEmpty()) {
            List<Connection> starting = List.copyOf(unstarted); // start() may add to the list
            unstarted.clear();
            starting.forEach(Connection::start);
        }
    }

    private final class Connection extends SimpleChannelInboundHandler<Object> {
        private final Address to;
        private final byte[] frame;
        private final boolean isLifeline;
        private @Nullable Channel channel;
        private boolean isClosed;

        Connection(Address to, ByteBuffer packet, boolean isLifeline) {
            this.to = to;
            this.frame =
                    (isLifeline ? Frame.LIFELINE : Frame.PACKET).wrap(packet).array();
            this.isLifeline = isLifeline;
        }

        void start() {
            if (isClosed || eventLoop.loop().isShuttingDown()) {
                return;
            }
            try {
                channel = channels.tcp();
                then(eventLoop.loop().register(channel), this::connect);
            } catch (IOException e) {
                failed(e);
            }
        }

        private void connect(Channel channel) {
            long timeoutNanos = limits.frameTimeout().toNanos();
            channel.pipeline().addLast(new WriteTimeoutHandler(timeoutNanos, TimeUnit.NANOSECONDS), this);
            channel.config().setAutoRead(isLifeline).setConnectTimeoutMillis((int)
                    limits.connectTimeout().toMillis());
            // Set SO_REUSEADDR, so that this socket's ephemeral port cannot prevent a restarting
            // node on this machine from listening on the same port.
            channel.config().setOption(ChannelOption.SO_REUSEADDR, true);
            InetSocketAddress target = new InetSocketAddress(to.inet(), to.port());
            // Bind the socket to this node's IP address only if the peer has a different one. An
            // explicit bind is slow when a machine has thousands of open connections.
            then(
                    to.inet().equals(ownIp)
                            ? channel.connect(target)
                            : channel.connect(target, new InetSocketAddress(ownIp, 0)),
                    this::write);
        }

        private void write(Channel channel) {
            if (Objects.equals(channel.localAddress(), channel.remoteAddress())) {
                // Self-connect: the OS chose the unused target port as the source port.
                end(false);
            } else {
                then(channel.writeAndFlush(Unpooled.wrappedBuffer(frame)), this::wrote);
            }
        }

        private void wrote(Channel channel) {
            if (isLifeline) {
                counters.add(Count.LIFELINES_OPENED, 1);
                Channels.keepAlive(channel);
            } else {
                close();
                counters.add(Count.TCP_SENT, 1);
                counters.add(Count.TCP_BYTES_SENT, frame.length);
                listener.tcpChanged(to, TcpOutcome.ACCEPTED);
            }
        }

        /**
         * Runs {@code next} when the asynchronous operation {@code step} succeeds, unless the
         * connection has been closed by then. The connection fails if {@code step} fails or {@code
         * next} throws.
         */
        private void then(ChannelFuture step, Consumer<Channel> next) {
            step.addListener(done -> {
                try {
                    if (!step.isSuccess()) {
                        failed(step.cause());
                    } else if (!isClosed) {
                        next.accept(step.channel());
                    }
                } catch (RuntimeException | Error e) { // Netty would only log the exception
                    failed(e);
                }
            });
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object bytes) {
            end(false); // the peer must never send data on this connection
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(false);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            failed(cause);
        }

        private void failed(Throwable cause) {
            eventLoop.channelFailed(cause);
            end(cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException));
        }

        /**
         * Closes a failed connection and reports the failure. Does nothing if this node has already
         * closed the connection or is shutting down.
         */
        private void end(boolean isRefused) {
            if (isClosed || eventLoop.loop().isShuttingDown()) {
                return;
            }
            close();
            if (isLifeline) {
                lifelines.remove(to);
                counters.add(Count.LIFELINES_BROKEN, 1);
                listener.tcpChanged(to, TcpOutcome.LIFELINE_BROKEN);
                return;
            }
            counters.add(Count.TCP_FAILED, 1);
            if (isRefused) {
                listener.tcpChanged(to, TcpOutcome.REFUSED);
            }
        }

        void close() {
            isClosed = true;
            if (!isLifeline) {
                sending--;
                sendingTo.computeIfPresent(to, (address, count) -> count == 1 ? null : count - 1);
            }
            if (channel != null && channel.isRegistered()) {
                channel.close();
            }
        }
    }
}
