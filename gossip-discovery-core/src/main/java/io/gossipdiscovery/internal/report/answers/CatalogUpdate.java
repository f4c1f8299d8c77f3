package io.gossipdiscovery.internal.report.answers;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.common.Hashes;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A seed's answer to a client that follows its catalog. The entries are divided into buckets, and the answer has only
 * the buckets whose hash differs from the client's. The seed thus keeps no state for a client, and any other seed can
 * answer the next request.
 *
 * @param hasPeer whether the seed has joined another node, and still gets replies
 * @param isNew whether the seed has run for less than {@link #SETTLING_TIME}
 * @param pause how long the client must wait before it asks again
 * @param lost the members that the seed has declared dead. If their instances are missing, that may be due to the seed's
 *     own network. The list is empty if no bucket has changed
 */
public record CatalogUpdate(
        NodeId seed, boolean hasPeer, boolean isNew, Duration pause, List<Bucket> changed, List<NodeId> lost) {

    /** The number of buckets. Changing it changes the wire format. */
    public static final int BUCKETS = 64;

    /** How long the members of a cluster may need to find a seed that has restarted. */
    public static final Duration SETTLING_TIME = Duration.ofMinutes(1);

    /** The longest pause that a seed can ask for. */
    public static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /**
     * The entries of some nodes. The hash of an empty bucket is 0.
     *
     * @param encoded the bytes of the entries, which a seed keeps for all of its clients, or null
     */
    public record Bucket(int index, long hash, List<CatalogEntry> entries, byte @Nullable [] encoded) {
        public static Bucket of(int index, List<CatalogEntry> entries) {
            if (entries.isEmpty()) {
                return new Bucket(index, 0, entries, null);
            }
            byte[] bytes = Codec.toBytes(ReadOnlyRequest.MAX_RESPONSE_BYTES, out -> entries(out, entries));
            return new Bucket(index, ByteBuffer.wrap(Hashes.sha256(bytes)).getLong(), entries, bytes);
        }

        /** Returns the index of the bucket that holds an entry. */
        public static int indexOf(CatalogEntry entry) {
            return Math.floorMod(entry.node().address().toString().hashCode(), BUCKETS);
        }

        private static List<CatalogEntry> entries(Codec codec, List<CatalogEntry> entries) {
            return codec.groups(entries, CatalogCodec.ANY_ENTRY, CatalogCodec::entry);
        }

        private Bucket readOrWrite(Codec codec) {
            int number = (int) codec.varint(index, BUCKETS - 1);
            return encoded == null
                    ? new Bucket(number, codec.int64(hash), entries(codec, entries), null)
                    : new Bucket(number, codec.int64(hash), entries, codec.array(encoded, encoded.length));
        }
    }

    /** Returns a copy with only some entries. The hashes stay, so that the seed does not send the others again. */
    public CatalogUpdate with(Predicate<CatalogEntry> isWanted) {
        List<Bucket> filtered = changed.stream()
                .map(it -> new Bucket(
                        it.index, it.hash, it.entries.stream().filter(isWanted).toList(), null))
                .toList();
        return new CatalogUpdate(seed, hasPeer, isNew, pause, filtered, lost);
    }

    CatalogUpdate readOrWrite(Codec codec) {
        return new CatalogUpdate(
                codec.node(seed),
                codec.flag(hasPeer),
                codec.flag(isNew),
                Duration.ofMillis(codec.varint(pause.toMillis(), MAX_PAUSE.toMillis())),
                codec.list(changed, Bucket.of(0, List.of()), it -> it.readOrWrite(codec)),
                codec.list(lost, Codec.ANY_NODE, codec::node));
    }
}
