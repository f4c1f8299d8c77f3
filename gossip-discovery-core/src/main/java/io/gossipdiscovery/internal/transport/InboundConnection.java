package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.transport.Counters.Count;
import io.gossipdiscovery.model.Address;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.timeout.ReadTimeoutException;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.handler.timeout.WriteTimeoutHandler;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An accepted TCP connection that reads one packet. It then answers a request, or just closes. The
 * exception is a {@link Frame#LIFELINE} connection from a member, which stays open so that the
 * member sees it break if this process crashes.
 */
final class InboundConnection extends SimpleChannelInboundHandler<ByteBuf> {
    private final TcpServer server;
    private final Channel channel;
    private final Address from;
    private final long timeoutNanos;
    private final Decoder decoder = new Decoder();
    private final Queue<ByteBuffer> answer = new ArrayDeque<>(0);
    private boolean isReading = true;
    private boolean isWaiting;
    private boolean hasReceivedBytes;

    InboundConnection(TcpServer server, Channel channel, Address from) {
        this.server = server;
        this.channel = channel;
        this.from = from;
        timeoutNanos = server.limits.frameTimeout().toNanos();
    }

    void start() {
        // The timeout handler comes after the decoder, so only a complete packet resets it. A peer
        // therefore cannot keep the connection open by trickling bytes.
        ReadTimeoutHandler timeout = new ReadTimeoutHandler(timeoutNanos, TimeUnit.NANOSECONDS);
        channel.pipeline().addLast(decoder, timeout, this);
        server.unauthenticated.add(this);
        server.eventLoop.loop().register(channel);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
        if (!isReading) {
            return;
        }
        isReading = false;
        server.eventLoop.counters().add(Count.TCP_RECEIVED, 1);
        server.eventLoop.counters().add(Count.TCP_BYTES_RECEIVED, frame.readableBytes());
        Frame kind = Frame.of(frame.getInt(frame.readerIndex()));
        ByteBuffer packet = frame.skipBytes(Frame.HEADER_BYTES).nioBuffer().slice();
        if (kind == Frame.READ_ONLY) {
            channel.pipeline().remove(ReadTimeoutHandler.class);
            server.unauthenticated.remove(this);
            server.waiting.add(this);
            server.waiting.setBytes(this, packet.remaining());
            answerInTurn(ByteBuffer.allocate(packet.remaining()).put(packet).flip());
        } else if (server.listener.packetReceived(TransportKind.TCP, from, packet) && kind == Frame.LIFELINE) {
            channel.pipeline().remove(ReadTimeoutHandler.class);
            server.unauthenticated.remove(this);
            server.lifelines.add(this);
            Channels.keepAlive(channel);
        } else {
            close();
        }
    }

    /**
     * Answers once the event loop has rested for as long as the last answer took. Many large answers thus do not delay
     * the replies to probes, and a client that has given up meanwhile costs nothing.
     */
    private void answerInTurn(ByteBuffer request) {
        long start = System.nanoTime();
        isWaiting = channel.isOpen() && start - server.restedNanos < 0;
        if (isWaiting) {
            Runnable retry = server.eventLoop.guarded(() -> answerInTurn(request));
            server.eventLoop.schedule(retry, server.restedNanos - start, TimeUnit.NANOSECONDS);
        } else if (channel.isOpen()) {
            answer(request);
            long end = System.nanoTime();
            server.restedNanos = end + Math.min(end - start, TcpServer.MAX_REST_NANOS);
        }
    }

    private void answer(ByteBuffer request) {
        server.waiting.remove(this);
        for (ByteBuffer part : server.listener.readOnlyRequestReceived(from, request)) {
            answer.add(Frame.PACKET.wrap(part));
        }
        channel.pipeline().addFirst(new WriteTimeoutHandler(timeoutNanos, TimeUnit.NANOSECONDS));
        channel.config().setAutoRead(false);
        writeAnswer();
        if (channel.isOpen()) {
            server.answers.add(this);
            server.answers.setBytes(this, unsentBytes());
        }
    }

    /**
     * Writes the next packet of the answer, or closes the connection after the last one. Packets
     * are written one at a time to limit direct memory, into which the JDK copies everything that
     * is being written.
     */
    private void writeAnswer() {
        if (answer.isEmpty()) {
            close();
            return;
        }

        server.eventLoop.counters().add(Count.TCP_SENT, 1);
        server.eventLoop.counters().add(Count.TCP_BYTES_SENT, answer.element().remaining());
        channel.writeAndFlush(Unpooled.wrappedBuffer(answer.element()))
                .addListener(written -> server.eventLoop.runGuarded(() -> wrote(written.cause())));
    }

    private void wrote(@Nullable Throwable failure) {
        if (failure != null) {
            server.eventLoop.channelFailed(failure);
            close();
            return;
        }
        answer.poll();
        server.answers.setBytes(this, unsentBytes());
        writeAnswer();
    }

    private long unsentBytes() {
        return answer.stream().mapToLong(ByteBuffer::capacity).sum();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        reject(hasReceivedBytes ? DropReason.TRUNCATED : DropReason.EMPTY);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof TooLongFrameException) {
            reject(DropReason.OVERSIZED);
            return;
        }
        server.eventLoop.channelFailed(cause);
        boolean isPortCheck = !hasReceivedBytes && !(cause instanceof ReadTimeoutException);
        reject(isPortCheck ? DropReason.EMPTY : DropReason.TRUNCATED);
    }

    /** Returns a value that is equal for all connections from one IP address. */
    Address host() {
        return from.withPort(1);
    }

    /** Closes the connection to make room for a newer one. */
    void displace() {
        isReading |= isWaiting; // so that the loss of its request is counted
        reject(DropReason.CAPACITY);
    }

    /** Closes the connection. If its packet was not handled yet, counts the packet as rejected. */
    private void reject(DropReason reason) {
        boolean wasReading = isReading;
        close();
        if (wasReading && !server.eventLoop.loop().isShuttingDown()) {
            server.listener.packetRejected(from, reason);
        }
    }

    private void close() {
        isReading = false;
        answer.clear();
        server.unauthenticated.remove(this);
        server.waiting.remove(this);
        server.answers.remove(this);
        server.lifelines.remove(this);
        if (channel.pipeline().context(decoder) != null) {
            // Remove the decoder to free its buffer immediately. Closing the channel alone would
            // free it only after Netty has read from all other connections.
            channel.pipeline().remove(decoder);
        }
        channel.close();
    }

    /**
     * Decodes the first frame of the connection. Its buffer grows only as bytes arrive, and is
     * charged against the memory limit.
     */
    private final class Decoder extends LengthFieldBasedFrameDecoder {
        Decoder() {
            super(Frame.HEADER_BYTES + Frame.MAX_BYTES, Integer.BYTES, Integer.BYTES);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
            hasReceivedBytes = true;
            super.channelRead(context, bytes);
            if (isReading) {
                server.unauthenticated.setBytes(
                        InboundConnection.this, internalBuffer().capacity());
            }
        }

        @Override
        protected @Nullable Object decode(ChannelHandlerContext context, ByteBuf bytes) throws Exception {
            if (!isReading) {
                close(); // a peer may send only one packet per connection
            } else if (bytes.readableBytes() >= Frame.HEADER_BYTES
                    && Frame.of(bytes.getInt(bytes.readerIndex())) == null) {
                reject(DropReason.FOREIGN);
            } else {
                return super.decode(context, bytes);
            }
            return null;
        }
    }
}
