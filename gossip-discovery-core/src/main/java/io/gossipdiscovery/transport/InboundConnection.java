package io.gossipdiscovery.transport;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.swim.message.Rejection;
import io.gossipdiscovery.swim.message.TransportKind;
import io.netty.channel.nio.NioIoOps;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * An accepted TCP connection that reads one packet. It then answers a query, or just closes. Only a
 * lifeline stays open, so that the peer sees it break if this process crashes. The buffer grows
 * only as data arrives, so a forged length header cannot waste memory.
 */
final class InboundConnection extends LoopSocket<SocketChannel> {
    private static final int INITIAL_BYTES = 2048;

    private enum Step {
        READ,
        ANSWER,
        WATCH
    }

    private final TcpServer server;
    private final Address from;
    private final Duration timeout;
    private final Queue<ByteBuffer> answer = new ArrayDeque<>();
    private ByteBuffer frame = ByteBuffer.allocate(INITIAL_BYTES);
    private Step step = Step.READ;

    InboundConnection(TcpServer server, Address from, Duration timeout) {
        super(server.eventLoop);
        this.server = server;
        this.from = from;
        this.timeout = timeout;
    }

    @Override
    void onReady() throws IOException {
        switch (step) {
            case READ -> read();
            case ANSWER -> writeAnswer();
            case WATCH -> checkIdle(socket());
        }
    }

    private void read() throws IOException {
        server.markActive(this);
        int bytes;
        while ((bytes = socket().read(frame)) > 0) {
            if (frame.position() < Frame.HEADER_BYTES) {
                continue;
            }
            Frame kind = Frame.of(frame.getInt(0));
            int length = frame.getInt(Integer.BYTES);
            if (kind == null || length < 0 || length > Frame.MAX_BYTES) {
                reject(kind != null ? Rejection.OVERSIZED : Rejection.FOREIGN);
                return;
            }
            int total = Frame.HEADER_BYTES + length;
            if (frame.position() >= total) {
                handlePacket(kind, frame.slice(Frame.HEADER_BYTES, length));
                return;
            }
            if (!frame.hasRemaining()) {
                frame =
                        ByteBuffer.allocate(Math.min(total, 4 * frame.capacity()))
                                .put(frame.flip());
            }
        }
        if (bytes < 0) {
            throw new EOFException();
        }
        startTimeout(timeout);
        waitFor(NioIoOps.READ);
    }

    private void handlePacket(Frame kind, ByteBuffer packet) throws IOException {
        boolean isLifeline = kind == Frame.LIFELINE;
        if (isLifeline && !server.acquireLifeline(this)) {
            reject(Rejection.CAPACITY);
            return;
        }
        server.countPacket(packet);
        if (kind == Frame.QUERY) {
            step = Step.ANSWER;
            for (ByteBuffer part : server.listener().viewRequested(from, packet)) {
                answer.add(Frame.PACKET.wrap(part));
            }
            writeAnswer();
            return;
        }
        boolean isAccepted = server.listener().packetReceived(TransportKind.TCP, from, packet);
        if (isAccepted && isLifeline) {
            step = Step.WATCH;
            frame = ByteBuffer.allocate(0); // frees the memory

            cancelTimeout();
            keepAlive(socket());
            waitFor(NioIoOps.READ);
        } else {
            close();
        }
    }

    /** Sends the answer to a read-only client and closes the connection. */
    private void writeAnswer() throws IOException {
        while (!answer.isEmpty()) {
            socket().write(answer.element());
            if (answer.element().hasRemaining()) {
                startTimeout(timeout);
                waitFor(NioIoOps.WRITE);
                return;
            }
            answer.remove();
        }
        close();
    }

    boolean isFromSameHost(InboundConnection other) {
        return from.withPort(1).equals(other.from.withPort(1));
    }

    boolean isReading() {
        return step == Step.READ;
    }

    @Override
    void onFailure(Throwable cause) {
        boolean isPortCheck = frame.position() == 0 && !(cause instanceof SocketTimeoutException);
        reject(isPortCheck ? Rejection.EMPTY : Rejection.TRUNCATED);
    }

    /** Closes the connection. If its packet was not handled yet, counts the packet as rejected. */
    void reject(Rejection reason) {
        if (isReading()) {
            server.listener().packetRejected(from, reason);
        }
        close();
    }

    @Override
    public void close() {
        server.release(this);
        super.close();
    }
}
