package io.gossipdiscovery.sites.internal.link;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The response to a {@link PollRequest}, whose session and sequence number it repeats. The exported
 * instances are divided into {@linkplain InstanceBatches groups}, and only the groups that have
 * changed are sent.
 *
 * @param waitedMillis how long the responding node waited for a change
 * @param isNew whether the responding node has just joined its cluster, and may not know all
 *     members
 * @param isInMinority whether most of the requested instances are on members that the responding
 *     node cannot reach
 * @param notExported the requested services that are not exported to the polling site
 * @param tooLarge the requested services that do not fit into a response
 * @param hash the hash of all groups, with which the receiver verifies its copy after applying the
 *     changes
 * @param groups the changed groups, keyed by group index
 */
public record PollResponse(
        long session,
        long number,
        int waitedMillis,
        boolean isNew,
        boolean isInMinority,
        List<String> notExported,
        List<String> tooLarge,
        InstanceBatches.Hash hash,
        Map<Integer, InstanceBatch> groups) {

    /**
     * Maximum size in bytes of an encrypted response. The polling node closes the connection if a
     * response is larger.
     */
    public static final int MAX_BYTES = InstanceBatches.MAX_BYTES + 64 * 1024;

    public byte[] write() {
        MessageFields out = new MessageFields().number(session, 8).number(number, 8);
        out.number(Math.min(waitedMillis, Character.MAX_VALUE), 2).flag(isNew).flag(isInMinority);
        out.texts(notExported).texts(tooLarge);
        hash.write(out);
        out.number(groups.size(), 1);
        groups.forEach((index, group) -> group.write(out.number(index, 1)));
        return out.toBytes();
    }

    /**
     * Decodes a response, ignoring trailing bytes. Throws an {@link IllegalArgumentException} if it
     * is invalid.
     */
    public static PollResponse read(byte[] bytes) {
        return MessageFields.read(
                bytes,
                in -> new PollResponse(
                        in.getLong(),
                        in.getLong(),
                        in.getChar(),
                        in.get() != 0,
                        in.get() != 0,
                        MessageFields.texts(in, PollRequest.MAX_SERVICES),
                        MessageFields.texts(in, PollRequest.MAX_SERVICES),
                        InstanceBatches.Hash.read(in),
                        readGroups(in)));
    }

    private static Map<Integer, InstanceBatch> readGroups(ByteBuffer in) {
        Map<Integer, InstanceBatch> groups = new TreeMap<>();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            int index = Byte.toUnsignedInt(in.get());
            MessageFields.check(index < InstanceBatches.COUNT && groups.put(index, InstanceBatch.read(in)) == null);
        }
        return groups;
    }
}
