package io.gossipdiscovery.swim.message;

import static io.gossipdiscovery.model.FailureEvidence.NO_REPLY;

import io.gossipdiscovery.model.Limits;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Converts rumors to and from bytes. A rumor consists of one byte for its kind, the length of its
 * content as a variable-length integer, and the content. Senders encode a rumor once and copy the
 * bytes into each packet.
 */
public final class RumorCodec {
    /**
     * Upper bound for the size of a rumor, not counting metadata. The largest, a {@link Rumor.Dead}
     * with IPv6 addresses, needs 100 bytes.
     */
    private static final int MAX_SMALL_BYTES = 127;

    /** Maximum bytes for the kind and length fields that precede a rumor's content. */
    private static final int MAX_PREFIX_BYTES = 4;

    /**
     * One dummy rumor of each kind. To decode a rumor, the codec calls {@link Rumor#transfer} on
     * the dummy of that kind. Packets identify a kind by its position in this list, from 1.
     */
    private static final List<Rumor> EXAMPLES =
            List.of(
                    new Rumor.Alive(Bytes.ANY_NODE, 0),
                    new Rumor.Suspect(Bytes.ANY_NODE, 0, Bytes.ANY_NODE, NO_REPLY),
                    new Rumor.Dead(Bytes.ANY_NODE, 0, Bytes.ANY_NODE, 0, NO_REPLY, null),
                    new Rumor.Left(Bytes.ANY_NODE, 0, 0),
                    new Rumor.Metadata(Bytes.ANY_NODE, 0, new byte[0]),
                    new Rumor.MetadataVersion(Bytes.ANY_NODE, 0));

    private static final List<Class<?>> CLASSES =
            EXAMPLES.stream().<Class<?>>map(Rumor::getClass).toList();

    private RumorCodec() {}

    public static byte[] encode(Rumor rumor) {
        int metadataBytes = rumor instanceof Rumor.Metadata it ? it.content().length : 0;
        ByteBuffer out = ByteBuffer.allocate(MAX_PREFIX_BYTES + MAX_SMALL_BYTES + metadataBytes);
        rumor.transfer(Bytes.to(out.position(MAX_PREFIX_BYTES)));
        int length = out.position() - MAX_PREFIX_BYTES;
        out.rewind().put((byte) (1 + CLASSES.indexOf(rumor.getClass())));
        Bytes.writeVarint(out, length);
        out.put(out.array(), MAX_PREFIX_BYTES, length); // closes the gap after a short prefix
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Reads the next rumor, or returns null for a kind that this version does not know. */
    static @Nullable Rumor read(Bytes in) {
        int kind = in.int8(0);
        Bytes content = in.next(Limits.NODE_METADATA_BYTES + MAX_SMALL_BYTES);
        return kind < 1 || kind > EXAMPLES.size() ? null : EXAMPLES.get(kind - 1).transfer(content);
    }
}
