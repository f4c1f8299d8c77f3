package io.gossipdiscovery.swim.message;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Limits;
import io.gossipdiscovery.model.NodeMetadata;

import org.jspecify.annotations.Nullable;

import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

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

    /** Decodes metadata. Returns null if the bytes are invalid. */
    public static @Nullable NodeMetadata decode(long version, byte[] content) {
        Bytes in = Bytes.from(ByteBuffer.wrap(content));
        try {
            return new NodeMetadata(
                    version,
                    in.texts(new TreeMap<>()),
                    in.list(
                            List.of(),
                            ANY_INSTANCE,
                            any -> transfer(in.next(Limits.NODE_METADATA_BYTES), any)));
        } catch (InvalidPacketException | IllegalArgumentException e) {
            return null;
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
