package io.gossipdiscovery.internal.swim.message;

import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts rumors to and from bytes. A rumor consists of one byte for its kind, the length of its
 * content as a variable-length integer, and the content. Senders encode a rumor once and copy the
 * bytes into each packet.
 */
public final class RumorCodec {
    /**
     * Upper bound for the size of a rumor, not counting metadata. The largest, a {@link Rumor.Dead}
     * with IPv6 addresses, needs 103 bytes.
     */
    private static final int MAX_SMALL_BYTES = 128;

    /**
     * One prototype of each rumor type, for {@link Codec#oneOf}. The position determines the type's
     * tag on the wire, so new types must be added at the end.
     */
    private static final List<Rumor> KINDS = List.of(
            new Rumor.Alive(Codec.ANY_NODE, 0),
            new Rumor.Suspect(Codec.ANY_NODE, 0, Codec.ANY_NODE, NO_REPLY),
            new Rumor.Dead(Codec.ANY_NODE, 0, Codec.ANY_NODE, 0, NO_REPLY, null),
            new Rumor.Left(Codec.ANY_NODE, 0, 0),
            new Rumor.Metadata(Codec.ANY_NODE, 0, new byte[0]),
            new Rumor.MetadataVersion(Codec.ANY_NODE, 0),
            new Rumor.MetadataDelta(Codec.ANY_NODE, 0, 0, 0, List.of()));

    private RumorCodec() {}

    public static byte[] encode(Rumor rumor) {
        ByteBuffer out = ByteBuffer.allocate(MAX_SMALL_BYTES + metadataBytes(rumor));
        Codec.writer(out).oneOf(KINDS, rumor, Rumor::readOrWrite);
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Returns the size of the metadata in a rumor, or 0 if it has none. */
    public static int metadataBytes(Rumor rumor) {
        if (rumor instanceof Rumor.MetadataDelta delta) {
            return delta.contentBytes();
        }
        return rumor instanceof Rumor.Metadata metadata ? metadata.content().length : 0;
    }

    /** Reads the next rumor, or returns null for a kind that this release does not know. */
    static @Nullable Rumor read(Codec in) {
        return in.oneOf(KINDS, KINDS.get(0), Rumor::readOrWrite);
    }
}
