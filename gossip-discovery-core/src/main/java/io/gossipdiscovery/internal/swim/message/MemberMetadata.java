package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One version of a member's records, together with the wire versions that the member speaks.
 * Immutable.
 *
 * <p>The hash is computed from the hashes of the records, so applying a delta neither copies nor
 * hashes the bytes of an unchanged record.
 */
public final class MemberMetadata {
    /** The size of the wire versions, which precede the records. */
    public static final int HEADER_BYTES = 2;

    private static final Comparator<MetadataRecord> BY_KEY = Comparator.comparing(MetadataRecord::key);

    /**
     * A record that was added, replaced or removed.
     *
     * @param before null if the record is new
     * @param after null if the record was removed
     */
    public record Difference(
            RecordKey key,
            @Nullable MetadataRecord before,
            @Nullable MetadataRecord after) {}

    private final long version;
    private final WireVersions wireVersions;
    private final List<MetadataRecord> records;
    private final int size;
    private final long hash;

    /**
     * Creates metadata.
     *
     * @param records sorted by their keys, each of which may occur only once
     * @throws IllegalArgumentException if the records are not in order, or exceed {@link
     *     Limits#RECORDS} or {@link Limits#NODE_METADATA_BYTES}
     */
    public MemberMetadata(long version, WireVersions wireVersions, List<MetadataRecord> records) {
        if (version < 1) {
            throw new IllegalArgumentException("version must be at least 1, but is " + version);
        }
        Limits.check("the metadata", records.size(), "records", Limits.RECORDS);
        ByteBuffer hashed = ByteBuffer.allocate(HEADER_BYTES + 2 * Long.BYTES * records.size());
        wireVersions.readOrWrite(Codec.writer(hashed));
        int bytes = HEADER_BYTES;
        MetadataRecord previous = null;
        for (MetadataRecord record : records) {
            if (previous != null && BY_KEY.compare(previous, record) >= 0) {
                throw new IllegalArgumentException("the record " + record.key() + " is misplaced");
            }
            previous = record;
            hashed.putLong(record.key().tag()).putLong(record.hash());
            bytes += record.size();
            Limits.check("the metadata", bytes, "bytes", Limits.NODE_METADATA_BYTES);
        }
        this.version = version;
        this.wireVersions = wireVersions;
        this.records = List.copyOf(records);
        this.size = bytes;
        this.hash = MetadataRecord.hash(hashed.array());
    }

    /** Splits the content of a rumor into its records. Returns null if it is malformed. */
    public static @Nullable MemberMetadata read(Rumor.Metadata rumor) {
        try {
            Codec in = Codec.reader(ByteBuffer.wrap(rumor.content()));
            WireVersions versions = WireVersions.CURRENT.readOrWrite(in);
            List<MetadataRecord> records = new ArrayList<>();
            while (in.hasRemaining() && records.size() <= Limits.RECORDS) {
                RecordKey key = RecordKey.ofTag(in.varint(0));
                byte[] value = in.bytes(new byte[0], Limits.NODE_METADATA_BYTES);
                records.add(new MetadataRecord(key, value, null));
            }
            return new MemberMetadata(rumor.version(), versions, records);
        } catch (InvalidPacketException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Encodes all records as a rumor about their owner. */
    public Rumor.Metadata toRumor(NodeId owner) {
        ByteBuffer content = ByteBuffer.allocate(size);
        Codec out = Codec.writer(content);
        wireVersions.readOrWrite(out);
        for (MetadataRecord record : records) {
            out.varint(record.key().tag());
            out.bytes(record.value(), Limits.NODE_METADATA_BYTES);
        }
        return new Rumor.Metadata(owner, version, content.array());
    }

    /**
     * Encodes only some records as a rumor about their owner.
     *
     * @param changed the keys of all records that have changed since the version {@code base}
     */
    public Rumor.MetadataDelta toDelta(NodeId owner, long base, Collection<RecordKey> changed) {
        List<Rumor.RecordUpdate> updates = new ArrayList<>();
        for (RecordKey key : changed) {
            int index = indexOf(records, key);
            updates.add(new Rumor.RecordUpdate(
                    key, index < 0 ? null : records.get(index).value()));
        }
        return new Rumor.MetadataDelta(owner, base, version, hash, updates);
    }

    /**
     * Returns the result of a delta, or null if that exceeds a limit or does not have the hash that
     * the delta specifies.
     */
    public @Nullable MemberMetadata apply(Rumor.MetadataDelta delta) {
        if (delta.updates().size() > 2 * Limits.RECORDS) {
            return null;
        }
        List<MetadataRecord> next = new ArrayList<>(records);
        for (Rumor.RecordUpdate update : delta.updates()) {
            int index = indexOf(next, update.key());
            if (index >= 0) {
                next.remove(index);
            }
            if (update.value() != null) {
                MetadataRecord record = new MetadataRecord(update.key(), update.value(), null);
                next.add(index >= 0 ? index : -index - 1, record);
            }
        }
        try {
            MemberMetadata result = new MemberMetadata(delta.version(), wireVersions, next);
            return result.hash == delta.hash() ? result : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static int indexOf(List<MetadataRecord> records, RecordKey key) {
        return Collections.binarySearch(records, new MetadataRecord(key, new byte[0], null), BY_KEY);
    }

    /**
     * Returns the records that differ from an earlier version, in the order of their keys.
     *
     * @param earlier null to list all records as new
     */
    public List<Difference> changesSince(@Nullable MemberMetadata earlier) {
        List<MetadataRecord> old = earlier == null ? List.of() : earlier.records;
        List<Difference> changes = new ArrayList<>();
        int next = 0;
        for (MetadataRecord after : records) {
            for (; next < old.size() && BY_KEY.compare(old.get(next), after) < 0; next++) {
                changes.add(new Difference(old.get(next).key(), old.get(next), null));
            }
            boolean existed = next < old.size() && old.get(next).key().equals(after.key());
            MetadataRecord before = existed ? old.get(next++) : null;
            if (before == null || !Arrays.equals(before.value(), after.value())) {
                changes.add(new Difference(after.key(), before, after));
            }
        }
        old.subList(next, old.size()).forEach(it -> changes.add(new Difference(it.key(), it, null)));
        return changes;
    }

    public MemberMetadata withVersion(long version) {
        return new MemberMetadata(version, wireVersions, records);
    }

    public long version() {
        return version;
    }

    public WireVersions wireVersions() {
        return wireVersions;
    }

    /** Returns the records in the order of their keys. */
    public List<MetadataRecord> records() {
        return records;
    }

    /** Returns the length of the encoded metadata in bytes. */
    public int size() {
        return size;
    }

    /** Returns a hash that covers the wire versions and all records, but not the version. */
    public long hash() {
        return hash;
    }
}
