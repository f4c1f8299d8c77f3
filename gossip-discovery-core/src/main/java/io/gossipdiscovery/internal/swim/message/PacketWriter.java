package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.model.NodeId;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;

/**
 * Writes packets: header, message, then as many rumors as fit. Reuses one buffer, so a packet is
 * valid until the next one begins. Not thread-safe.
 */
public final class PacketWriter {
    /** Size of the buffer at first. Most packets need no more. */
    private static final int INITIAL_BYTES = 2048;

    private final long clusterTag;
    private final int maxBytes;
    private ByteBuffer buffer;
    private boolean hasRumors;

    /** Creates a writer of packets of at most {@code maxBytes}. */
    public PacketWriter(String cluster, int maxBytes) {
        this.clusterTag = WireFormat.clusterTag(cluster);
        this.maxBytes = maxBytes;
        this.buffer = initialBuffer();
    }

    /**
     * Starts a packet for a receiver whose supported protocol versions are not known. The packet
     * uses the lowest version in {@link WireVersions#CURRENT}.
     *
     * @param targetGeneration the receiver's {@link NodeId#generation}, or {@link
     *     WireFormat#ANY_GENERATION} if only its address is known
     */
    public void begin(NodeId sender, long targetGeneration, Message message) {
        WireVersions own = WireVersions.CURRENT;
        begin(new Packet.Header(own.lowest(), own, sender, targetGeneration), message);
    }

    /** Starts a new packet by writing its header and message. Rumors can be added afterwards. */
    public void begin(Packet.Header header, Message message) {
        hasRumors = false;
        while (true) {
            try {
                write(header, message);
                return;
            } catch (BufferOverflowException e) {
                if (buffer.capacity() == maxBytes) {
                    throw e;
                }
                grow(0);
            }
        }
    }

    private void write(Packet.Header header, Message message) {
        buffer.clear().putShort(WireFormat.MAGIC).putInt(0).putLong(clusterTag);
        Codec out = Codec.writer(buffer);
        header.readOrWrite(out);
        if (!header.isVersionNotice()) {
            MessageCodec.readOrWrite(out, message);
        }
    }

    /** Adds an encoded rumor. Returns false if it does not fit. */
    public boolean add(byte[] rumor) {
        if (room() < rumor.length) {
            return false;
        }
        if (buffer.remaining() < rumor.length) {
            grow(buffer.position() + rumor.length);
        }
        buffer.put(rumor);
        hasRumors = true;
        return true;
    }

    /** Whether a rumor was added since {@link #begin}. */
    public boolean hasRumors() {
        return hasRumors;
    }

    /** Bytes left for rumors. */
    public int room() {
        return maxBytes - buffer.position();
    }

    /** Returns the packet, ready to be read and valid until the next {@link #begin}. */
    public ByteBuffer finish() {
        ByteBuffer packet = buffer.flip();
        if (packet.capacity() > INITIAL_BYTES) {
            buffer = initialBuffer(); // do not keep the memory of a large packet
        }
        return packet.putInt(WireFormat.CHECKSUM_AT, Codec.checksum(packet));
    }

    private void grow(int neededBytes) {
        int bytes = Math.min(maxBytes, Math.max(neededBytes, 2 * buffer.capacity()));
        buffer = ByteBuffer.allocate(bytes).put(buffer.flip());
    }

    private ByteBuffer initialBuffer() {
        return ByteBuffer.allocate(Math.min(maxBytes, INITIAL_BYTES));
    }
}
