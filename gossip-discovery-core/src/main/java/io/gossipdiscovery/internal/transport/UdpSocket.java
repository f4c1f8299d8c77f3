package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.transport.Counters.Count;
import io.gossipdiscovery.model.Address;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Sends and receives the UDP packets of a node. Used on the event loop. */
final class UdpSocket extends SimpleChannelInboundHandler<DatagramPacket> {
    /** Maximum size of a UDP packet. Larger ones are dropped. */
    static final int MAX_BYTES = 1500;

    /** Maximum UDP packets read per event loop iteration, so a flood cannot starve other I/O. */
    private static final int MAX_READS = 32;

    /** Maximum number of packets that wait to be sent. Further packets are dropped. */
    private static final int MAX_UNSENT = 4096;

    private final EventLoopThread eventLoop;
    private final Counters counters;
    private final Channel channel;
    private int unsent;

    @SuppressWarnings("NullAway.Init") // set by open
    private TransportListener listener;

    UdpSocket(EventLoopThread eventLoop, Channel channel) {
        this.eventLoop = eventLoop;
        this.channel = channel;
        counters = eventLoop.counters();
    }

    void open(TransportListener listener) {
        this.listener = listener;
        // The buffer has one extra byte, so that oversized packets can be detected.
        FixedRecvByteBufAllocator buffers = new FixedRecvByteBufAllocator(MAX_BYTES + 1);
        channel.config().setRecvByteBufAllocator(buffers.maxMessagesPerRead(MAX_READS));
        channel.pipeline().addLast(this);
        eventLoop.registerPort(channel);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket datagram) {
        InetSocketAddress sender = datagram.sender();
        ByteBuffer packet = datagram.content().nioBuffer();
        // Address does not allow port 0, from which a forged packet may come. Substitute port 1, so
        // that the packet can be reported as rejected below.
        Address from = Address.of(sender.getAddress(), Math.max(1, sender.getPort()));
        counters.add(Count.UDP_RECEIVED, 1);
        counters.add(Count.UDP_BYTES_RECEIVED, packet.remaining());
        if (sender.getPort() == 0) {
            listener.packetRejected(from, DropReason.MALFORMED);
        } else if (packet.remaining() > MAX_BYTES) {
            listener.packetRejected(from, DropReason.OVERSIZED);
        } else {
            listener.packetReceived(TransportKind.UDP, from, packet);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        eventLoop.channelFailed(cause); // only one packet is lost, so the channel stays open
    }

    /** Copies the packet, and sends it with the next {@link #flush}. */
    void send(Address to, ByteBuffer packet) {
        int bytes = packet.remaining();
        if (unsent >= MAX_UNSENT || bytes > MAX_BYTES || !channel.isRegistered()) {
            counters.add(Count.UDP_DROPPED, 1);
            return;
        }
        byte[] copy = new byte[bytes];
        packet.get(packet.position(), copy);
        InetSocketAddress target = new InetSocketAddress(to.inet(), to.port());
        unsent++;
        channel.write(new DatagramPacket(Unpooled.wrappedBuffer(copy), target))
                .addListener(written -> wrote(bytes, written.cause()));
    }

    private void wrote(int bytes, @Nullable Throwable failure) {
        unsent--;
        if (failure == null) {
            counters.add(Count.UDP_SENT, 1);
            counters.add(Count.UDP_BYTES_SENT, bytes);
        } else {
            counters.add(Count.UDP_FAILED, 1);
            eventLoop.channelFailed(failure);
        }
    }

    void flush() {
        if (unsent > 0) {
            channel.flush();
        }
    }
}
