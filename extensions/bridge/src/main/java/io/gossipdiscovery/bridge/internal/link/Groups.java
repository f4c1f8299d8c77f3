package io.gossipdiscovery.bridge.internal.link;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spi.node.Instances;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * All that one site exports to another, in 64 groups. Short hashes find the groups that differ, and
 * one long hash proves that all are equal. Immutable.
 */
public final class Groups {
    public static final int COUNT = 64;

    /** Maximum size of all groups. The exporter leaves out the services that do not fit. */
    public static final int MAX_BYTES = 512 * 1024;

    /** Maximum number of instances in all groups, with the same effect. */
    public static final int MAX_INSTANCES = Instances.MAX_HELD;

    public static final Groups EMPTY = new Groups(Collections.nCopies(COUNT, Group.EMPTY));

    private final List<Group> groups;
    private final Hash hash;

    /** The first 16 bytes of a SHA-256 hash. */
    public record Hash(long high, long low) {
        static Hash of(byte[] bytes) {
            try {
                return read(ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(bytes)));
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("Every JDK has SHA-256", e);
            }
        }

        static Hash read(ByteBuffer in) {
            return new Hash(in.getLong(), in.getLong());
        }

        void write(Fields out) {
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
            bytes = Instances.encode(instance);
        }

        public int size() {
            return bytes.length;
        }
    }

    private Groups(List<Group> groups) {
        this.groups = groups;
        Fields hashes = new Fields();
        groups.forEach(it -> it.hash().write(hashes));
        hash = Hash.of(hashes.toBytes());
    }

    /** Sorts entries into groups. All exporters must pass them in the same order. */
    public static Groups of(List<Entry> entries) {
        List<Fields> groups = Stream.generate(Fields::new).limit(COUNT).toList();
        entries.forEach(it -> groups.get(it.group).bytes(it.bytes));
        return new Groups(groups.stream().map(it -> new Group(it.toBytes())).toList());
    }

    /** Replaces some groups. Throws an {@link IllegalArgumentException} if all are too large. */
    public Groups with(Map<Integer, Group> changed) {
        if (changed.isEmpty()) {
            return this;
        }
        List<Group> next = new ArrayList<>(groups);
        changed.forEach(next::set);
        Fields.check(next.stream().mapToLong(Group::size).sum() <= MAX_BYTES);
        return new Groups(List.copyOf(next));
    }

    /** Returns the groups that an importer lacks. If the short hashes hide them, returns all. */
    public Map<Integer, Group> missingIn(Poll poll) {
        Map<Integer, Group> missing = new TreeMap<>();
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

    public List<Group> all() {
        return groups;
    }

    public Hash hash() {
        return hash;
    }

    public List<Integer> shortHashes() {
        return groups.stream().map(Group::shortHash).toList();
    }
}
