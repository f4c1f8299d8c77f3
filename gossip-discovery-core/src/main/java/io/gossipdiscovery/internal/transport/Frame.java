package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The format of a packet on a TCP connection: a 4-byte preamble, a 4-byte length, then the packet.
 * The preamble is a magic number that tells the receiver what the connection is for.
 */
public enum Frame {
    /** {@code GDS1}: an ordinary packet, or a part of the answer to a {@link #READ_ONLY}. */
    PACKET(0x47445331),
    /** {@code GDL1}: the connection stays open after this packet, and breaks if a node crashes. */
    LIFELINE(0x47444c31),
    /**
     * {@code GDV1}: a request of a {@code NodeClient}, which is answered on the same connection.
     */
    READ_ONLY(0x47445631);

    static final int HEADER_BYTES = 8;

    /** Maximum size of the packet in a frame. Larger packets are dropped. */
    public static final int MAX_BYTES = WireFormat.MAX_TCP_BYTES + PacketCipher.ADDED_BYTES;

    private final int preamble;

    Frame(int preamble) {
        this.preamble = preamble;
    }

    /** Returns the kind of frame that starts with these four bytes, or null if there is none. */
    public static @Nullable Frame of(int preamble) {
        return Stream.of(values())
                .filter(it -> it.preamble == preamble)
                .findAny()
                .orElse(null);
    }

    /** Returns a new buffer with the magic number, the packet's length and the packet. */
    public ByteBuffer wrap(ByteBuffer packet) {
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + packet.remaining());
        return frame.putInt(preamble)
                .putInt(packet.remaining())
                .put(packet.duplicate())
                .flip();
    }
}
