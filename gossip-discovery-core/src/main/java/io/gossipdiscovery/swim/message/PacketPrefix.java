package io.gossipdiscovery.swim.message;

import io.gossipdiscovery.model.Address;

import java.nio.ByteBuffer;

/**
 * The first 16 bytes of a packet: magic, version, type, checksum and cluster tag. Of these fields,
 * encrypted packets transmit only the type, because the receiver can reconstruct the others.
 */
public final class PacketPrefix {
    private static final int BYTES = 16;

    /**
     * Offset at which to put decrypted bytes into a buffer. It leaves room for {@link #restore} to
     * write the packet header in front of them.
     */
    public static final int CONTENT_AT = BYTES - 1;

    private final long clusterTag;

    public PacketPrefix(String cluster) {
        clusterTag = WireFormat.clusterTag(cluster);
    }

    /**
     * Copies the parts of a packet that get encrypted: the type byte, then everything after the
     * 16-byte prefix.
     *
     * @param at index in {@code target} of the first byte to write
     */
    public static void copyContent(ByteBuffer packet, byte[] target, int at) {
        int contentAt = packet.position() + CONTENT_AT;
        packet.get(contentAt, target, at, packet.limit() - contentAt);
        target[at] = packet.get(packet.position() + WireFormat.TYPE_AT);
    }

    /**
     * Restores the header fields that encrypted packets omit (magic number, version, checksum and
     * cluster tag), so that a decrypted packet can be parsed like an unencrypted one.
     *
     * @param packet holds the decrypted content from offset {@link #CONTENT_AT}; modified in place
     */
    public ByteBuffer restore(byte[] packet) {
        byte type = packet[CONTENT_AT];
        ByteBuffer bytes = ByteBuffer.wrap(packet);
        bytes.putShort(WireFormat.MAGIC).put(WireFormat.VERSION).put(type);
        bytes.putInt(0).putLong(clusterTag).rewind();
        return bytes.putInt(WireFormat.CHECKSUM_AT, Bytes.checksum(bytes));
    }

    /**
     * Returns the sender address stated in the packet header.
     *
     * @throws InvalidPacketException if the address is missing or invalid
     */
    public static Address sender(ByteBuffer packet) {
        return Bytes.from(packet.slice().position(BYTES)).address(Bytes.ANY_NODE.address());
    }
}
