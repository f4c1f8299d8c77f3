package io.gossipdiscovery.bridge.internal.link;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The request of an importer: what it wants, and what it has.
 *
 * @param session a random number that the importer draws at its start
 * @param number grows with each poll of the session
 * @param mayWait whether the exporter waits for a change if both sides agree
 * @param services the wanted names in lower case, the most important first
 * @param hash the {@linkplain InstanceGroups#hash hash} of all that the importer has
 * @param groupHashes one short hash for each group
 */
public record PollRequest(
        String importer,
        String exporter,
        long session,
        long number,
        boolean mayWait,
        List<String> services,
        InstanceGroups.Hash hash,
        List<Integer> groupHashes) {

    /** Maximum number of wanted services. With the longest names, a poll has less than 64 kB. */
    public static final int MAX_SERVICES = 400;

    /** Time after which an exporter answers that nothing has changed. */
    public static final Duration WAIT = Duration.ofSeconds(1);

    public byte[] write() {
        MessageFields out = new MessageFields().text(importer).text(exporter);
        out.number(session, 8).number(number, 8).flag(mayWait).texts(services);
        hash.write(out);
        groupHashes.forEach(it -> out.number(it, 4));
        return out.toBytes();
    }

    /**
     * Decodes a request, ignoring trailing bytes. Throws an {@link IllegalArgumentException} if it
     * is invalid.
     */
    public static PollRequest read(byte[] bytes) {
        return MessageFields.read(
                bytes,
                in -> {
                    List<Integer> hashes = new ArrayList<>();
                    PollRequest poll =
                            new PollRequest(
                                    MessageFields.text(in),
                                    MessageFields.text(in),
                                    in.getLong(),
                                    in.getLong(),
                                    in.get() != 0,
                                    MessageFields.texts(in, MAX_SERVICES),
                                    InstanceGroups.Hash.read(in),
                                    hashes);
                    while (hashes.size() < InstanceGroups.COUNT) {
                        hashes.add(in.getInt());
                    }
                    return poll;
                });
    }
}
