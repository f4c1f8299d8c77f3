package io.gossipdiscovery.bridge.internal.link;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The answer to a {@link PollRequest}, whose session and number it repeats.
 *
 * @param waitedMillis how long the exporter has kept the poll
 * @param isNew whether the exporter has just joined its cluster, and may lack some members
 * @param isInMinority whether most of the instances are on members that do not reply to the
 *     exporter
 * @param notExported wanted services that the importer may not have
 * @param tooLarge wanted services for which an answer has no room
 * @param hash the hash of all groups, which the importer must get too
 * @param groups those that differ, by their index
 */
public record PollResponse(
        long session,
        long number,
        int waitedMillis,
        boolean isNew,
        boolean isInMinority,
        List<String> notExported,
        List<String> tooLarge,
        InstanceGroups.Hash hash,
        Map<Integer, InstanceGroup> groups) {

    /** Maximum size of an encrypted answer. The importer closes the connection at a larger one. */
    public static final int MAX_BYTES = InstanceGroups.MAX_BYTES + 64 * 1024;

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
                in ->
                        new PollResponse(
                                in.getLong(),
                                in.getLong(),
                                in.getChar(),
                                in.get() != 0,
                                in.get() != 0,
                                MessageFields.texts(in, PollRequest.MAX_SERVICES),
                                MessageFields.texts(in, PollRequest.MAX_SERVICES),
                                InstanceGroups.Hash.read(in),
                                readGroups(in)));
    }

    private static Map<Integer, InstanceGroup> readGroups(ByteBuffer in) {
        Map<Integer, InstanceGroup> groups = new TreeMap<>();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            int index = Byte.toUnsignedInt(in.get());
            MessageFields.check(
                    index < InstanceGroups.COUNT
                            && groups.put(index, InstanceGroup.read(in)) == null);
        }
        return groups;
    }
}
