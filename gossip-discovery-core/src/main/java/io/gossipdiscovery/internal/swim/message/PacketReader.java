package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.model.Address;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads packets of one cluster. Skips the fields, messages and rumors that this release does not
 * know. If anything else is wrong, rejects the whole packet.
 */
public final class PacketReader {
    private final long clusterTag;
    private final WireVersions versions;

    /** Creates a reader that accepts the wire versions of this release. */
    public PacketReader(String cluster) {
        this(cluster, WireVersions.CURRENT);
    }

    public PacketReader(String cluster, WireVersions versions) {
        this.versions = versions;
        this.clusterTag = WireFormat.clusterTag(cluster);
    }

    /**
     * Reads a packet. If this reader does not speak its version, the result has only the header,
     * and an unknown message.
     *
     * @param from address that the bytes came from
     * @param bytes read from position to limit; not kept
     * @throws InvalidPacketException with the reason why the bytes are not a packet for this
     *     cluster
     */
    public Packet read(TransportKind transport, Address from, ByteBuffer bytes) {
        ByteBuffer packet = bytes.slice();
        Codec in = Codec.reader(packet);
        Codec.check(in.int16(0) == WireFormat.MAGIC, DropReason.FOREIGN);
        Codec.check(in.int32(0) == Codec.checksum(packet), DropReason.CORRUPT);
        Codec.check(in.int64(0) == clusterTag, DropReason.CLUSTER);
        try {
            Packet.Header header = Packet.Header.ANY.readOrWrite(in);
            Message unknown = new Message.Unknown();
            if (!versions.contains(header.version())) {
                return new Packet(transport, from, header, unknown, List.of());
            }
            Message message = MessageCodec.readOrWrite(in, unknown);
            return new Packet(transport, from, header, message, readRumors(in));
        } catch (IllegalArgumentException e) { // a decoded value failed validation
            throw new InvalidPacketException(DropReason.MALFORMED);
        }
    }

    private static List<Rumor> readRumors(Codec in) {
        List<Rumor> rumors = new ArrayList<>();
        while (in.hasRemaining()) {
            Rumor rumor = RumorCodec.read(in);
            if (rumor != null) {
                rumors.add(rumor);
            }
        }
        return rumors;
    }
}
