package io.gossipdiscovery.bridge.internal.dns;

import io.gossipdiscovery.bridge.internal.config.Api;
import io.gossipdiscovery.bridge.internal.dns.DnsAnswers.Transport;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters.Count;
import io.gossipdiscovery.bridge.internal.runtime.FairLimit;
import io.gossipdiscovery.bridge.internal.runtime.ServerPorts;
import io.gossipdiscovery.bridge.internal.runtime.ThreadFailureGuard;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Serves DNS by UDP and TCP on one port. */
public final class DnsServer {
    private static final Logger log = BackgroundLog.getLogger(DnsServer.class);

    /** Maximum size of a query by TCP. A larger one closes the connection. */
    private static final int MAX_QUERY_BYTES = 2048;

    /**
     * The maximum number of bytes in one read from a TCP connection. It is small, so that a busy
     * connection cannot starve the other connections.
     */
    private static final int READ_BYTES = 512;

    /**
     * The size of the UDP socket buffer. It is large, because an overflow would drop the queries of
     * all clients alike.
     */
    private static final int UDP_BUFFER_BYTES = 4 << 20;

    private static final int UDP_READS_AT_ONCE = 256;

    /** The number of the machine's addresses that get a UDP socket. Further ones answer only by TCP. */
    private static final int MAX_ADDRESSES = 256;

    /**
     * How many random ports are tried if the configured port is 0. DNS needs the same port for UDP
     * and TCP, and a free UDP port may be in use for TCP.
     */
    private static final int MAX_ATTEMPTS = 20;

    /**
     * The limits of the server. All but the last apply only to TCP.
     *
     * @param connections the maximum number of connections. At the limit, the client with the most
     *     connections loses its oldest one
     * @param unsentBytes the maximum total size of unread responses. Above the limit, the client
     *     with the most unread bytes loses a connection
     * @param idleTime how long a connection may go without a complete query before it is closed
     * @param workBurst how much processing time a client address may use at once
     */
    public record Limits(int connections, long unsentBytes, Duration idleTime, Duration workBurst) {
        public static final Limits STANDARD = new Limits(512, 4 << 20, Duration.ofSeconds(30), Duration.ofSeconds(1));
    }

    private final BridgeContext context;
    private final DnsAnswers answers;
    private final Limits limits;

    /** The UDP sockets of a server that listens on all addresses, by their IP address. */
    private final Map<String, ChannelFuture> sockets = new HashMap<>();

    private final FairLimit<Channel> connections;
    private final FairLimit<Channel> unsentBytes;

    /**
     * Limits each client address to a quarter of the bridge's processing time, after its burst.
     * Further queries are dropped.
     */
    private final RateLimit workNanos;

    /**
     * Limits the bytes that each client address receives over UDP in excess of what it has sent.
     * This curbs amplification attacks with a forged sender address.
     */
    private final RateLimit amplifiedBytes = new RateLimit(32 << 10, 128 << 10);

    public DnsServer(BridgeContext context, DnsAnswers answers, Limits limits) {
        this.context = context;
        this.answers = answers;
        this.limits = limits;
        connections = new FairLimit<>(limits.connections, this::drop);
        unsentBytes = new FairLimit<>(limits.unsentBytes, this::drop);
        workNanos = new RateLimit(250_000_000, limits.workBurst.toNanos());
    }

    /**
     * Opens the UDP and TCP ports and returns their common address. Must not be called on the event
     * loop.
     */
    public InetSocketAddress listen(InetSocketAddress address) {
        boolean isWildcard = address.getAddress().isAnyLocalAddress();
        InetAddress first = isWildcard ? NetUtil.LOCALHOST4 : address.getAddress();
        for (int attempt = 1; ; attempt++) {
            ChannelFuture udp = bindUdp(first, address.getPort());
            InetSocketAddress bound = ServerPorts.await(Api.DNS, address, udp);
            try {
                ServerPorts.listen(Api.DNS, bound, context.loop(), this::accept);
                if (isWildcard) {
                    sockets.put(first.getHostAddress(), udp);
                    bindEachAddress(bound.getPort());
                }
                return bound;
            } catch (IllegalArgumentException e) {
                udp.channel().close();
                if (address.getPort() != 0 || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /**
     * Opens a UDP socket for each address of the machine's interfaces. Clients ignore a reply from another address
     * than they have asked, and Java does not tell a wildcard socket which address that was.
     */
    private void bindEachAddress(int port) {
        followAddresses(port);
        sockets.forEach((host, socket) -> {
            if (!socket.awaitUninterruptibly().isSuccess()) {
                log.warn(
                        "DNS does not answer by UDP at {} yet, and keeps trying: {}",
                        host,
                        socket.cause().toString());
            }
        });
        context.loop().scheduleWithFixedDelay(() -> followAddresses(port), 1, 1, TimeUnit.SECONDS);
    }

    private void followAddresses(int port) {
        Set<String> gone = new HashSet<>(sockets.keySet());
        try {
            for (InetAddress address : NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .sorted(Comparator.comparing(it -> !it.isLoopbackAddress()))
                    .limit(MAX_ADDRESSES)
                    .toList()) {
                String host = address.getHostAddress();
                gone.remove(host);
                // A new IPv6 address cannot be bound until the kernel has checked it for duplicates.
                sockets.compute(host, (any, old) -> old == null || old.cause() != null ? bindUdp(address, port) : old);
            }
            gone.forEach(host ->
                    Objects.requireNonNull(sockets.remove(host)).channel().close());
        } catch (SocketException e) {
            count(e);
        }
    }

    @SuppressWarnings("deprecation") // RCVBUF_ALLOCATOR has no replacement in Netty 4.1.
    private ChannelFuture bindUdp(InetAddress address, int port) {
        return new Bootstrap()
                .group(context.loop())
                .channel(NioDatagramChannel.class)
                .option(ChannelOption.SO_RCVBUF, UDP_BUFFER_BYTES)
                .option(
                        ChannelOption.RCVBUF_ALLOCATOR,
                        new FixedRecvByteBufAllocator(MAX_QUERY_BYTES).maxMessagesPerRead(UDP_READS_AT_ONCE))
                .handler(new Udp())
                .bind(address, port);
    }

    private final class Udp extends SimpleChannelInboundHandler<DatagramPacket> {
        @Override
        protected void channelRead0(ChannelHandlerContext channel, DatagramPacket packet) {
            if (!channel.channel().isWritable()) {
                context.counters().add(Count.DNS_DROPPED);
                return;
            }
            InetAddress client = packet.sender().getAddress();
            Transport transport = transportFor(client);
            byte[] answer = answer(client, packet.content(), transport);
            if (answer != null) {
                if (transport == Transport.UDP) {
                    amplifiedBytes.spend(
                            client, Math.max(0, answer.length - packet.content().readableBytes()), System.nanoTime());
                }
                channel.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(answer), packet.sender()));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext channel, Throwable cause) {
            count(cause);
        }
    }

    private Transport transportFor(InetAddress client) {
        if (client.isLoopbackAddress()) {
            return Transport.UDP_ON_LOOPBACK;
        }
        return amplifiedBytes.isExceeded(client, System.nanoTime()) ? Transport.UDP_RATE_LIMITED : Transport.UDP;
    }

    /**
     * Returns the response to a query, or null if the query is dropped because it is invalid or the
     * client has exceeded its rate limit.
     */
    private byte @Nullable [] answer(InetAddress client, ByteBuf query, Transport transport) {
        // Each client has separate rate limits for UDP and TCP. Otherwise, an attacker could block
        // a client's TCP queries by sending UDP queries with that client's address.
        Object account = List.of(client, transport == Transport.TCP);
        long startNanos = System.nanoTime();
        if (workNanos.isExceeded(account, startNanos)) {
            context.counters().add(Count.DNS_DROPPED);
            return null;
        }
        byte[] answer = answers.answer(ByteBufUtil.getBytes(query), transport);
        workNanos.spend(account, System.nanoTime() - startNanos, startNanos);
        return answer;
    }

    private void accept(Channel channel) {
        channel.config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(READ_BYTES).maxMessagesPerRead(1));
        Tcp tcp = new Tcp(channel);
        channel.pipeline().addLast(new LengthFieldBasedFrameDecoder(MAX_QUERY_BYTES, 0, 2, 0, 2), tcp);
        tcp.awaitQuery();
        channel.closeFuture().addListener(closed -> tcp.forget());
    }

    private final class Tcp extends SimpleChannelInboundHandler<ByteBuf> {
        private final Channel channel;
        private @Nullable Future<?> timeout;

        private final InetAddress client;
        private long unsent;

        Tcp(Channel channel) {
            client = ((InetSocketAddress) channel.remoteAddress()).getAddress();
            this.channel = channel;
        }

        void awaitQuery() {
            forget();
            connections.put(client, channel, 1);
            Runnable close = channel::close;
            timeout = context.loop().schedule(close, limits.idleTime.toNanos(), TimeUnit.NANOSECONDS);
        }

        void forget() {
            connections.remove(channel);
            if (timeout != null) {
                timeout.cancel(false);
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext unused, ByteBuf query) {
            byte[] answer = channel.isActive() ? answer(client, query, Transport.TCP) : null;
            if (answer == null) {
                channel.close();
                return;
            }
            awaitQuery();
            ChannelFuture written = channel.writeAndFlush(channel.alloc()
                    .buffer(2 + answer.length)
                    .writeShort(answer.length)
                    .writeBytes(answer));
            if (!written.isDone()) {
                // Count at least READ_BYTES against the limit on unsent data, because even a tiny
                // queued response has a memory overhead.
                int bytes = Math.max(answer.length, READ_BYTES);
                addUnsent(bytes);
                written.addListener(done -> addUnsent(-bytes));
            }
        }

        private void addUnsent(int bytes) {
            unsent += bytes;
            if (unsent > limits.unsentBytes && channel.isOpen()) {
                drop(channel);
            }
            if (unsent > 0 && channel.isOpen()) {
                unsentBytes.put(client, channel, unsent);
            } else {
                unsentBytes.remove(channel);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext unused, Throwable cause) {
            count(cause);
            channel.close();
        }
    }

    private void drop(Channel channel) {
        context.counters().add(Count.DNS_DROPPED);
        connections.remove(channel);
        channel.close();
    }

    private void count(Throwable cause) {
        ThreadFailureGuard.reportIfFatal(cause);
        if (cause instanceof DecoderException) {
            context.counters().add(Count.DNS_INVALID);
        } else if (!(cause instanceof IOException) && context.counters().add(Count.DNS_ERRORS) == 1) {
            log.error("The bridge could not answer a DNS query. Further cases are only counted", cause);
        }
    }
}
