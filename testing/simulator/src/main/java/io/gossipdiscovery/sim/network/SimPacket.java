package io.gossipdiscovery.sim.network;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A copy of a packet on its way from one node to another. */
public final class SimPacket {
    /** The content does not start where its array starts. Code that reads the array fails. */
    private static final int OFFSET = 3;

    private static final byte GARBAGE = (byte) 0xdb;

    private final int from;
    private final int to;
    private final TransportKind transport;
    private final ByteBuffer content;

    SimPacket(int from, int to, TransportKind transport, ByteBuffer content) {
        this.from = from;
        this.to = to;
        this.transport = transport;
        int bytes = content.remaining();
        this.content = ByteBuffer.allocate(OFFSET + bytes).slice(OFFSET, bytes);
        this.content.put(0, content, content.position(), bytes);
    }

    public int from() {
        return from;
    }

    public int to() {
        return to;
    }

    public TransportKind transport() {
        return transport;
    }

    public ByteBuffer content() {
        return content;
    }

    /** Overwrites the content once it was read. A node that keeps the buffer then fails. */
    public void overwrite() {
        Arrays.fill(content.array(), GARBAGE);
    }
}
