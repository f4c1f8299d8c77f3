package io.gossipdiscovery.transport;

import io.gossipdiscovery.encryption.PacketCipher;
import io.gossipdiscovery.swim.message.WireFormat;

import java.nio.ByteBuffer;

/**
 * The format of a packet on a TCP connection: a 4-byte preamble, a 4-byte length, then the packet.
 * The preamble is a magic number that tells the receiver what the connection is for.
 */
public final class Frame {
    /** Magic number ({@code GDS1}) of an ordinary packet. */
    public static final int PREAMBLE = 0x47445331;

    /**
     * Magic number ({@code GDL1}) of a connection that stays open, and breaks if a node crashes.
     */
    static final int LIFELINE_PREAMBLE = 0x47444c31;

    /** Magic number ({@code GDV1}) of a tool's query, which is answered on the same connection. */
    public static final int READER_PREAMBLE = 0x47445631;

    static final int HEADER_BYTES = 8;

    /** Maximum size of the packet in a frame. Larger packets are dropped. */
    public static final int MAX_BYTES = WireFormat.MAX_TCP_BYTES + PacketCipher.ADDED_BYTES;

    private Frame() {}

    /** Returns a new buffer with the magic number, the packet's length and the packet. */
    public static ByteBuffer of(int preamble, ByteBuffer packet) {
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + packet.remaining());
        return frame.putInt(preamble).putInt(packet.remaining()).put(packet.duplicate()).flip();
    }
}
