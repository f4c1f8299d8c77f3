package io.gossipdiscovery.transport;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.swim.message.Rejection;
import io.gossipdiscovery.swim.message.TransportKind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * An accepted TCP connection that reads one packet. It then closes, unless the peer opened it to
 * detect a crash of this process. The buffer grows only as data arrives, so a forged length header
 * cannot waste memory.
 */
final class InboundConnection extends SimpleChannelInboundHandler<ByteBuf> {
    private static final int INITIAL_BYTES = 512;
    private static final int MAX_BYTES = TcpTransport.HEADER_BYTES + TcpTransport.MAX_BYTES;

    private final TcpTransport transport;
    private final Channel channel;
    private final Address from;
    private final Duration timeout;
    private @Nullable ByteBuf frame;
    private @Nullable Future<?> timer;

    /** True once the whole packet has been read or the connection has been rejected. */
    private boolean isDone;

    InboundConnection(TcpTransport transport, Channel channel, Address from, Duration timeout) {
        this.transport = transport;
        this.channel = channel;
        this.from = from;
        this.timeout = timeout;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (!transport.acquire(this)) {
            reject(Rejection.CAPACITY);
            return;
        }
        frame = channel.alloc().buffer(INITIAL_BYTES, MAX_BYTES);
        timer =
                channel.eventLoop()
                        .schedule(this::timedOut, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
        transport.dataReceived(this);
        if (isDone || frame == null) {
            channel.close(); // nothing may follow the packet
            return;
        }
        frame.writeBytes(bytes, Math.min(bytes.readableBytes(), frame.maxWritableBytes()));
        if (frame.readableBytes() >= TcpTransport.HEADER_BYTES) {
            read(frame);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        boolean isEmpty = frame != null && !frame.isReadable();
        reject(isEmpty ? Rejection.EMPTY : Rejection.TRUNCATED);
        release();
    }

    boolean isFromSameHost(InboundConnection other) {
        return from.withPort(1).equals(other.from.withPort(1));
    }

    boolean isUnfinished() {
        return !isDone;
    }

    void reject(Rejection reason) {
        if (!isDone) {
            isDone = true;
            transport.listener().packetRejected(from, reason);
            channel.close();
        }
    }

    private void read(ByteBuf frame) {
        int preamble = frame.getInt(0);
        long length = frame.getUnsignedInt(Integer.BYTES);
        if (preamble != TcpTransport.PREAMBLE
                && preamble != TcpTransport.LIFELINE_PREAMBLE
                && preamble != TcpTransport.READER_PREAMBLE) {
            reject(Rejection.FOREIGN);
        } else if (length > TcpTransport.MAX_BYTES) {
            reject(Rejection.OVERSIZED);
        } else if (frame.readableBytes() >= TcpTransport.HEADER_BYTES + length) {
            handle(preamble, frame.nioBuffer(TcpTransport.HEADER_BYTES, (int) length));
        }
    }

    private void handle(int preamble, ByteBuffer packet) {
        boolean isLifeline = preamble == TcpTransport.LIFELINE_PREAMBLE;
        if (isLifeline && !transport.acquireLifeline(channel)) {
            reject(Rejection.CAPACITY);
            return;
        }
        isDone = true;
        transport.received(packet);
        if (preamble == TcpTransport.READER_PREAMBLE) {
            answer(packet);
        } else if (transport.listener().packetReceived(TransportKind.TCP, from, packet)
                && isLifeline) {
            release();
        } else {
            channel.close();
        }
    }

    /** Sends the answer to a read-only client and closes the connection. */
    private void answer(ByteBuffer request) {
        for (ByteBuffer packet : transport.listener().viewRequested(from, request)) {
            ByteBuf header = channel.alloc().buffer(TcpTransport.HEADER_BYTES);
            channel.write(header.writeInt(TcpTransport.PREAMBLE).writeInt(packet.remaining()));
            channel.write(Unpooled.wrappedBuffer(packet));
        }
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    /** Closes the connection when the peer takes too long to send its packet or read the reply. */
    private void timedOut() {
        reject(Rejection.TRUNCATED);
        channel.close();
    }

    private void release() {
        if (timer != null) {
            timer.cancel(false);
        }
        if (frame != null) {
            frame.release();
            frame = null;
            transport.release(this);
        }
    }
}
