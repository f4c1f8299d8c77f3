package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.internal.catalog.records.InstanceCodec;
import io.gossipdiscovery.internal.common.Hashes;
import io.gossipdiscovery.model.Instance;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * All instances that one site exports to another, divided into 64 groups so that only changed
 * groups need to be sent. The sites compare a short hash of each group to find the changes, and a
 * long hash of all groups to verify the result. Immutable.
 */
public final class InstanceBatches {
    public static final int COUNT = 64;

    /**
     * Maximum total size, in bytes, of the encoded instances that one site exports to another.
     * Services that do not fit are not exported.
     */
    public static final int MAX_BYTES = 512 * 1024;

    /**
     * Maximum total number of instances that one site exports to another. Services that do not fit
     * within this limit are not exported.
     */
    public static final int MAX_INSTANCES = 2048;

    public static final InstanceBatches EMPTY = new InstanceBatches(Collections.nCopies(COUNT, InstanceBatch.EMPTY));

    private final List<InstanceBatch> groups;
    private final Hash hash;

    /** The first 16 bytes of a SHA-256 hash. */
    public record Hash(long high, long low) {
        static Hash of(byte[] bytes) {
            return read(ByteBuffer.wrap(Hashes.sha256(bytes)));
        }

        static Hash read(ByteBuffer in) {
            return new Hash(in.getLong(), in.getLong());
        }

        void write(MessageFields out) {
            out.number(high, 8).number(low, 8);
        }
    }

    /** An instance as bytes, and the index of its group. */
    public static final class Entry {
        private final int group;
        private final byte[] bytes;

        public Entry(Instance instance) {
            CRC32 crc = new CRC32();
            crc.update(instance.key().toString().getBytes(StandardCharsets.UTF_8));
            group = (int) (crc.getValue() % COUNT);
            bytes = InstanceCodec.encode(instance);
        }

        public int size() {
            return bytes.length;
        }
    }

    private InstanceBatches(List<InstanceBatch> groups) {
        this.groups = groups;
        MessageFields hashes = new MessageFields();
        groups.forEach(it -> it.hash().write(hashes));
        hash = Hash.of(hashes.toBytes());
    }

    /**
     * Builds the groups from the given entries, each of which has an encoded instance and a group
     * number. The hash of a group depends on the order of its instances. All nodes that export a
     * site's instances must therefore pass the entries in the same order.
     */
    public static InstanceBatches of(List<Entry> entries) {
        List<MessageFields> groups =
                Stream.generate(MessageFields::new).limit(COUNT).toList();
        entries.forEach(it -> groups.get(it.group).bytes(it.bytes));
        return new InstanceBatches(
                groups.stream().map(it -> new InstanceBatch(it.toBytes())).toList());
    }

    /**
     * Returns a copy in which the groups at the given indexes are replaced.
     *
     * @throws IllegalArgumentException if the total size would exceed {@link #MAX_BYTES}
     */
    public InstanceBatches with(Map<Integer, InstanceBatch> changed) {
        if (changed.isEmpty()) {
            return this;
        }
        List<InstanceBatch> next = new ArrayList<>(groups);
        changed.forEach(next::set);
        MessageFields.check(next.stream().mapToLong(InstanceBatch::size).sum() <= MAX_BYTES);
        return new InstanceBatches(List.copyOf(next));
    }

    /**
     * Returns the groups of instances that the polling site needs, keyed by group index. These are
     * the groups whose hashes differ from those in its request. If all group hashes match but the
     * overall hash does not, the change cannot be located, so all groups are returned.
     */
    public Map<Integer, InstanceBatch> missingIn(PollRequest poll) {
        Map<Integer, InstanceBatch> missing = new TreeMap<>();
        if (!hash.equals(poll.hash())) {
            boolean isHidden = shortHashes().equals(poll.groupHashes());
            for (int i = 0; i < COUNT; i++) {
                if (isHidden || groups.get(i).shortHash() != poll.groupHashes().get(i)) {
                    missing.put(i, groups.get(i));
                }
            }
        }
        return missing;
    }

    public List<InstanceBatch> all() {
        return groups;
    }

    public Hash hash() {
        return hash;
    }

    public List<Integer> shortHashes() {
        return groups.stream().map(InstanceBatch::shortHash).toList();
    }
}
