package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Hashes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One fact that a member announces, as bytes that the protocol stores and passes on without reading
 * them. Immutable, so successive versions of a member's metadata share their unchanged records.
 */
public final class MetadataRecord {
    private final RecordKey key;
    private final byte[] value;
    private final long hash;
    private final @Nullable Object source;

    /**
     * Creates a record.
     *
     * @param value must not be modified afterwards
     * @param source the object that this node has encoded, or null. It is never sent, and saves the
     *     node from keeping a second, decoded copy of what it announces
     */
    public MetadataRecord(RecordKey key, byte[] value, @Nullable Object source) {
        this.key = key;
        this.value = value;
        this.hash = hash(value);
        this.source = source;
    }

    public RecordKey key() {
        return key;
    }

    /** Returns the bytes themselves, which the caller must not modify. */
    public byte[] value() {
        return value;
    }

    public @Nullable Object source() {
        return source;
    }

    /** Returns the number of bytes that the record takes in encoded metadata. */
    public int size() {
        return Codec.varintBytes(key.tag()) + Codec.varintBytes(value.length) + value.length;
    }

    long hash() {
        return hash;
    }

    /**
     * Returns the first 8 bytes of the SHA-256 hash. Unlike with a checksum, a member cannot forge
     * other bytes that have the same hash.
     */
    static long hash(byte[] bytes) {
        return ByteBuffer.wrap(Hashes.sha256(bytes)).getLong();
    }
}
