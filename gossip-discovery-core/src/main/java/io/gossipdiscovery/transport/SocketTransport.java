package io.gossipdiscovery.transport;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.swim.message.Rejection;
import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.transport.Counters.Count;
import io.netty.bootstrap.AbstractBootstrap;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.socket.nio.NioDatagramChannel;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** A UDP socket, and {@link TcpTransport TCP} on the same port. */
public final class SocketTransport implements Transport {
    /** Maximum size of a UDP packet. Larger ones are dropped. */
    static final int MAX_UDP_BYTES = 1500;

    /** Receive buffer size. Exceeds {@link #MAX_UDP_BYTES} so oversized packets can be detected. */
    private static final int BUFFER_BYTES = 2048;

    /** Maximum UDP packets read per event loop iteration, so a flood cannot starve other I/O. */
    private static final int MAX_READS = 32;

    /** Size of the kernel's UDP buffers, which hold incoming packets during a short JVM pause. */
    private static final int SOCKET_BUFFER_BYTES = 1 << 20;

    /**
     * Low and high water marks of the UDP send queue. Above the high mark, packets are dropped
     * until the queue falls below the low mark.
     */
    private static final WriteBufferWaterMark WAITING_BYTES =
            new WriteBufferWaterMark(256 * 1024, 512 * 1024);

    /**
     * A packet with source port 0 is reported as rejected, but an {@link Address} cannot hold port
     * 0. The report uses this port for the sender instead.
     */
    private static final int DISCARD_PORT = 9;

    private final Channel udp;
    private final TcpTransport tcp;
    private final OutboundConnections outbound;
    private final int port;
    private final Counters counters;
    private @Nullable ChannelFuture lastSent;

    private SocketTransport(
            Channel udp,
            TcpTransport tcp,
            OutboundConnections outbound,
            int port,
            Counters counters) {
        this.udp = udp;
        this.tcp = tcp;
        this.outbound = outbound;
        this.port = port;
        this.counters = counters;
    }

    /**
     * Opens a port for TCP and UDP. Must not be called on the event loop.
     *
     * @param port 0 for any port that is free for TCP. If UDP cannot use the same port, this method
     *     throws an exception, and another call may succeed
     * @throws IOException if the port is not free for both; then neither is open
     */
    public static SocketTransport bind(
            EventLoopThread eventLoop, InetAddress ip, int port, TcpLimits limits)
            throws IOException {
        TcpTransport tcp = new TcpTransport(eventLoop, limits);
        int bound = tcp.bind(ip, port);
        try {
            Channel udp = bind(udpSocket(eventLoop), ip, bound);
            OutboundConnections outbound = new OutboundConnections(eventLoop, limits, ip);
            return new SocketTransport(udp, tcp, outbound, bound, eventLoop.counters());
        } catch (IOException e) {
            tcp.close();
            throw e;
        }
    }

    private static Bootstrap udpSocket(EventLoopThread eventLoop) {
        FixedRecvByteBufAllocator received = new FixedRecvByteBufAllocator(BUFFER_BYTES);
        return new Bootstrap()
                .group(eventLoop.loop())
                .channelFactory(NioDatagramChannel::new)
                .option(ChannelOption.ALLOCATOR, EventLoopThread.BUFFERS)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .option(ChannelOption.SO_SNDBUF, SOCKET_BUFFER_BYTES)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WAITING_BYTES)
                .option(ChannelOption.RECVBUF_ALLOCATOR, received.maxMessagesPerRead(MAX_READS))
                .handler(eventLoop.lastHandler());
    }

    static Channel bind(AbstractBootstrap<?, ?> socket, InetAddress ip, int port)
            throws IOException {
        ChannelFuture binding = socket.bind(ip, port).awaitUninterruptibly();
        if (binding.isSuccess()) {
            return binding.channel();
        }
        Throwable cause = binding.cause();
        throw cause instanceof IOException e ? e : new IOException(cause);
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public void open(TransportListener listener) {
        udp.pipeline()
                .addFirst(
                        new SimpleChannelInboundHandler<DatagramPacket>() {
                            @Override
                            protected void channelRead0(
                                    ChannelHandlerContext context, DatagramPacket packet) {
                                receive(listener, packet);
                            }
                        });
        udp.config().setAutoRead(true);
        tcp.open(listener);
        outbound.open(listener);
    }

    private void receive(TransportListener listener, DatagramPacket packet) {
        int bytes = packet.content().readableBytes();
        int port = packet.sender().getPort();
        Address from = Address.of(packet.sender().getAddress(), port == 0 ? DISCARD_PORT : port);
        counters.add(Count.UDP_RECEIVED, 1);
        counters.add(Count.UDP_BYTES_RECEIVED, bytes);
        if (port == 0) {
            listener.packetRejected(from, Rejection.MALFORMED);
        } else if (bytes > MAX_UDP_BYTES) {
            listener.packetRejected(from, Rejection.OVERSIZED);
        } else {
            listener.packetReceived(TransportKind.UDP, from, packet.content().nioBuffer());
        }
    }

    /** Copies the packet, and sends it with the next {@link #flush}. */
    @Override
    public void sendUdp(Address to, ByteBuffer packet) {
        int bytes = packet.remaining();
        if (!udp.isWritable() || bytes > MAX_UDP_BYTES) {
            counters.add(Count.UDP_DROPPED, 1);
            return;
        }
        ByteBuf copy = udp.alloc().ioBuffer(bytes, bytes).writeBytes(packet.duplicate());
        InetSocketAddress target = new InetSocketAddress(to.inet(), to.port());
        ChannelFuture sending = udp.write(new DatagramPacket(copy, target));
        sending.addListener((ChannelFutureListener) sent -> count(sent, bytes));
        lastSent = sending;
    }

    private void count(ChannelFuture sent, int bytes) {
        if (sent.isSuccess()) {
            counters.add(Count.UDP_SENT, 1);
            counters.add(Count.UDP_BYTES_SENT, bytes);
        } else {
            counters.add(Count.UDP_FAILED, 1);
        }
    }

    @Override
    public void flush() {
        udp.flush();
    }

    @Override
    public void whenSent(Runnable task) {
        flush();
        ChannelFuture sent = lastSent != null ? lastSent : udp.newSucceededFuture();
        sent.addListener(done -> task.run());
    }

    @Override
    public void sendTcp(Address to, ByteBuffer packet) {
        outbound.send(to, packet);
    }

    @Override
    public void openLifeline(Address to, ByteBuffer packet) {
        outbound.openLifeline(to, packet);
    }

    @Override
    public void closeLifeline(Address to) {
        outbound.closeLifeline(to);
    }
}
