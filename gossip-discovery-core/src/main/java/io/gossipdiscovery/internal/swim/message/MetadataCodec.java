package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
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
 * Converts node metadata to and from bytes: the wire versions of the node, its labels, the number
 * of instances, and a {@link Codec#group} for each instance.
 *
 * <p>A later release can add fields at the end of an instance or of the whole. Nodes that do not
 * know them still store, hash and pass on the original bytes. So all wire versions share this
 * format.
 */
public final class MetadataCodec {
    static final Instance ANY_INSTANCE = Instance.of("service", "id", "host", 0);

    /**
     * The size of encoded metadata is not known in advance, so encoding tries buffers of these
     * sizes in order. Most metadata fits the first one.
     */
    private static final int[] BUFFER_BYTES = {1024, Limits.NODE_METADATA_BYTES};

    private MetadataCodec() {}

    /** Encodes the metadata of a node that speaks {@link WireVersions#CURRENT}. */
    public static byte[] encode(NodeMetadata metadata) {
        return encode(metadata, WireVersions.CURRENT);
    }

    /**
     * Encodes metadata without its owner and version.
     *
     * @param versions the wire versions that the owner speaks
     * @throws IllegalArgumentException if it is larger than {@link Limits#NODE_METADATA_BYTES}
     */
    public static byte[] encode(NodeMetadata metadata, WireVersions versions) {
        for (int maxBytes : BUFFER_BYTES) {
            try {
                return encode(metadata, versions, ByteBuffer.allocate(maxBytes));
            } catch (BufferOverflowException e) {
                // try a larger buffer
            }
        }
        throw new IllegalArgumentException(
                "The metadata of all instances of this node is larger than "
                        + Limits.NODE_METADATA_BYTES
                        + " bytes. Register fewer instances or less metadata.");
    }

    private static byte[] encode(NodeMetadata metadata, WireVersions versions, ByteBuffer out) {
        Codec codec = Codec.writer(out);
        versions.readOrWrite(codec);
        codec.texts(metadata.labels());
        codec.list(
                metadata.instances(),
                ANY_INSTANCE,
                it -> codec.group(group -> readOrWrite(group, it)));
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Returns the wire versions of the owner, from bytes that {@link #decode} has accepted. */
    public static WireVersions wireVersions(byte[] content) {
        return WireVersions.CURRENT.readOrWrite(Codec.reader(ByteBuffer.wrap(content)));
    }

    /**
     * Decodes metadata. Leaves out each invalid instance, and the labels if one is invalid.
     *
     * @param dropped gets the reason for each part that is left out
     * @return null if the bytes do not have the structure of metadata
     */
    public static @Nullable NodeMetadata decode(
            long version, byte[] content, Consumer<String> dropped) {
        Codec in = Codec.reader(ByteBuffer.wrap(content));
        SortedMap<String, String> labels;
        List<Codec> parts = new ArrayList<>();
        try {
            Codec.check(version > 0, Rejection.MALFORMED);
            WireVersions.CURRENT.readOrWrite(in);
            labels = in.texts(new TreeMap<>());
            for (long left = in.varint(0); left > 0; left--) {
                Codec.check(left <= Limits.INSTANCES, Rejection.MALFORMED);
                parts.add(in.nextGroup());
            }
        } catch (InvalidPacketException e) {
            return null;
        }
        List<Instance> instances = new ArrayList<>();
        for (Codec part : parts) {
            try {
                instances.add(readOrWrite(part, ANY_INSTANCE));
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

    static Instance readOrWrite(Codec codec, Instance instance) {
        return Instance.of(
                        codec.name(instance.service()),
                        codec.name(instance.id()),
                        codec.name(instance.host()),
                        codec.port(instance.port()))
                .withSecure(codec.flag(instance.secure()))
                .withStatus(codec.constant(instance.status(), InstanceStatus.UNKNOWN))
                .withVersion(codec.name(instance.version()))
                .withMetadata(codec.texts(instance.metadata()));
    }
}
