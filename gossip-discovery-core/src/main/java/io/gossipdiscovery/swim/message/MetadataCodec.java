package io.gossipdiscovery.swim.message;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Limits;
import io.gossipdiscovery.model.NodeMetadata;

import org.jspecify.annotations.Nullable;

import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Converts node metadata to and from bytes. The labels come first, then the number of instances,
 * then each instance preceded by its length. The number and the lengths are variable-length
 * integers.
 *
 * <p>A later version can append fields to an instance: readers skip what they do not know.
 */
public final class MetadataCodec {
    private static final Instance ANY_INSTANCE = Instance.of("service", "id", "host", 0);

    /**
     * The size of encoded metadata is not known in advance, so encoding tries buffers of these
     * sizes in order. Most metadata fits the first one.
     */
    private static final int[] BUFFER_BYTES = {1024, Limits.NODE_METADATA_BYTES};

    private MetadataCodec() {}

    /**
     * Encodes metadata without its owner and version.
     *
     * @throws IllegalArgumentException if it is larger than {@link Limits#NODE_METADATA_BYTES}
     */
    public static byte[] encode(NodeMetadata metadata) {
        for (int maxBytes : BUFFER_BYTES) {
            try {
                return encode(metadata, maxBytes);
            } catch (BufferOverflowException e) {
                // try a larger buffer
            }
        }
        throw new IllegalArgumentException(
                "The metadata of all instances of this node is larger than "
                        + Limits.NODE_METADATA_BYTES
                        + " bytes. Register fewer instances or less metadata.");
    }

    private static byte[] encode(NodeMetadata metadata, int maxBytes) {
        ByteBuffer out = ByteBuffer.allocate(maxBytes);
        ByteBuffer one = ByteBuffer.allocate(maxBytes);
        Bytes.to(out).texts(metadata.labels());
        Bytes.writeVarint(out, metadata.instances().size());
        for (Instance instance : metadata.instances()) {
            transfer(Bytes.to(one.clear()), instance);
            Bytes.writeVarint(out, one.flip().remaining());
            out.put(one);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /**
     * Decodes metadata. Leaves out each invalid instance, and the labels if one is invalid.
     *
     * @param dropped gets the reason for each part that is left out
     * @return null if the bytes do not have the structure of metadata
     */
    public static @Nullable NodeMetadata decode(
            long version, byte[] content, Consumer<String> dropped) {
        Bytes in = Bytes.from(ByteBuffer.wrap(content));
        SortedMap<String, String> labels;
        List<Bytes> parts = new ArrayList<>();
        try {
            Bytes.check(version > 0, Rejection.MALFORMED);
            labels = in.texts(new TreeMap<>());
            for (long left = in.varint(0); left > 0; left--) {
                Bytes.check(left <= Limits.INSTANCES, Rejection.MALFORMED);
                parts.add(in.next(Limits.NODE_METADATA_BYTES));
            }
        } catch (InvalidPacketException e) {
            return null;
        }
        List<Instance> instances = new ArrayList<>();
        for (Bytes part : parts) {
            try {
                instances.add(transfer(part, ANY_INSTANCE));
            } catch (IllegalArgumentException e) {
                dropped.accept(String.valueOf(e.getMessage()));
            } catch (InvalidPacketException e) {
                dropped.accept("the bytes of an instance are not valid");
            }
        }
        try {
            return new NodeMetadata(version, labels, instances);
        } catch (IllegalArgumentException e) {
            dropped.accept(String.valueOf(e.getMessage()));
            return new NodeMetadata(version, new TreeMap<>(), instances);
        }
    }

    /**
     * Returns the first 8 bytes of the SHA-256 hash of encoded metadata. Unlike with a checksum, a
     * member cannot forge metadata that has the same hash.
     */
    public static long hash(byte[] content) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(content)).getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }

    private static Instance transfer(Bytes bytes, Instance instance) {
        return new Instance(
                bytes.name(instance.service()),
                bytes.name(instance.id()),
                bytes.name(instance.host()),
                bytes.port(instance.port()),
                bytes.flag(instance.secure()),
                bytes.constant(instance.status(), InstanceStatus.UNKNOWN),
                bytes.name(instance.version()),
                bytes.texts(instance.metadata()));
    }
}
