package io.gossipdiscovery.sites.internal.link;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The request with which a link node asks another site for instances. It names the wanted services,
 * and has hashes of the instances that the sender already knows.
 *
 * @param session a random number that the sender chooses at startup
 * @param number a sequence number within the session
 * @param mayWait whether the receiver may delay its response until something changes
 * @param services the wanted service names in lower case, the most important first
 * @param hash the {@linkplain InstanceBatches#hash hash} of all instances that the sender has
 *     received
 * @param groupHashes a short hash of each {@link InstanceBatch}
 */
public record PollRequest(
        String importer,
        String exporter,
        long session,
        long number,
        boolean mayWait,
        List<String> services,
        InstanceBatches.Hash hash,
        List<Integer> groupHashes) {

    /**
     * The maximum number of services in one request. It keeps the request below 64 kB, even if all
     * names have the maximum length.
     */
    public static final int MAX_SERVICES = 400;

    /**
     * How long the exporting site holds a poll open while it waits for a change. After this time,
     * it responds that nothing has changed.
     */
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
        return MessageFields.read(bytes, in -> {
            List<Integer> hashes = new ArrayList<>();
            PollRequest poll = new PollRequest(
                    MessageFields.text(in),
                    MessageFields.text(in),
                    in.getLong(),
                    in.getLong(),
                    in.get() != 0,
                    MessageFields.texts(in, MAX_SERVICES),
                    InstanceBatches.Hash.read(in),
                    hashes);
            while (hashes.size() < InstanceBatches.COUNT) {
                hashes.add(in.getInt());
            }
            return poll;
        });
    }
}
