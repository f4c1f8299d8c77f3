package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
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
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Converts node metadata to and from bytes: the wire versions of the node, its labels, the number
 * of instances, and a {@link Codec#group} for each instance. If the node holds instances for
 * others, their number and groups follow.
 *
 * <p>A later release can add fields at the end of an instance or of the whole. Nodes that do not
 * know them still store, hash and pass on the original bytes. So all wire versions share this
 * format.
 */
public final class MetadataCodec {
    static final Instance ANY_INSTANCE = Instance.of("service", "id", "host", 0);

    private static final HeldInstance ANY_HELD =
            new HeldInstance(ANY_INSTANCE, Holding.BESIDE, 0, false);

    /** Size of the buffer that encoding tries first. Most metadata fits it. */
    private static final int SMALL_BYTES = 1024;

    private MetadataCodec() {}

    /** Encodes the metadata of a node that speaks {@link WireVersions#CURRENT}. */
    public static byte[] encode(NodeMetadata metadata) {
        return encode(metadata, WireVersions.CURRENT);
    }

    /**
     * Encodes metadata without its owner and version.
     *
     * @param versions the wire versions that the owner speaks
     * @throws IllegalArgumentException if labels and own instances are larger than {@link
     *     Limits#OWN_BYTES}, or the whole than {@link Limits#NODE_METADATA_BYTES}
     */
    public static byte[] encode(NodeMetadata metadata, WireVersions versions) {
        byte[] head =
                write(
                        Limits.OWN_BYTES,
                        codec -> {
                            versions.readOrWrite(codec);
                            codec.texts(metadata.labels());
                            codec.list(
                                    metadata.instances(),
                                    ANY_INSTANCE,
                                    it -> codec.group(group -> readOrWrite(group, it)));
                        });
        List<ByteBuffer> held =
                metadata.held().stream().map(it -> ByteBuffer.wrap(encode(it))).toList();
        return join(ByteBuffer.wrap(head), held, ByteBuffer.allocate(0));
    }

    private static byte[] encode(HeldInstance held) {
        return write(Limits.OWN_BYTES, codec -> readOrWrite(codec, held));
    }

    /** Returns the bytes that a held instance adds to the metadata, at most. */
    public static int size(HeldInstance held) {
        return encode(held).length + Short.BYTES; // and its length
    }

    private static byte[] write(int maxBytes, Consumer<Codec> fields) {
        for (int bytes : new int[] {SMALL_BYTES, maxBytes}) {
            ByteBuffer out = ByteBuffer.allocate(bytes);
            try {
                fields.accept(Codec.writer(out));
                return Arrays.copyOf(out.array(), out.position());
            } catch (BufferOverflowException e) {
                // try a larger buffer
            }
        }
        throw new IllegalArgumentException(
                "The metadata of all instances of this node is larger than "
                        + maxBytes
                        + " bytes. Register fewer instances or less metadata.");
    }

    private static byte[] join(ByteBuffer head, Collection<ByteBuffer> held, ByteBuffer tail) {
        int maxBytes = head.remaining() + Integer.BYTES + tail.remaining();
        for (ByteBuffer part : held) {
            maxBytes += Integer.BYTES + part.remaining();
        }
        ByteBuffer out = ByteBuffer.allocate(maxBytes).put(head.duplicate());
        Codec.writeVarint(out, held.size());
        for (ByteBuffer part : held) {
            Codec.writeVarint(out, part.remaining());
            out.put(part.duplicate());
        }
        out.put(tail.duplicate());
        Limits.check("the metadata", out.position(), "bytes", Limits.NODE_METADATA_BYTES);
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
        return decode(version, content, null, new byte[0], dropped);
    }

    /**
     * Like {@link #decode(long, byte[], Consumer)}, but takes the held instances that have not
     * changed from an earlier result.
     *
     * @param earlier what the receiver has kept of {@code earlierContent}, or null
     */
    public static @Nullable NodeMetadata decode(
            long version,
            byte[] content,
            @Nullable NodeMetadata earlier,
            byte[] earlierContent,
            Consumer<String> dropped) {
        Parts parts = Parts.of(content);
        if (parts == null || version <= 0) {
            return null;
        }
        List<Instance> instances = new ArrayList<>();
        for (ByteBuffer part : parts.own) {
            read(() -> instances.add(readOrWrite(Codec.reader(part), ANY_INSTANCE)), dropped);
        }
        SortedMap<Instance.Key, HeldInstance> held = new TreeMap<>(HeldInstance.ORDER);
        Set<Instance.Key> changed = parts.held.keySet();
        if (earlier != null && !earlier.held().isEmpty()) {
            changed = parts.changedSince(Objects.requireNonNull(Parts.of(earlierContent)));
            earlier.held().forEach(it -> held.put(it.key(), it));
        }
        for (Instance.Key key : changed) {
            held.remove(key);
            ByteBuffer part = parts.held.get(key);
            if (part != null) {
                read(() -> held.put(key, readOrWrite(Codec.reader(part), ANY_HELD)), dropped);
            }
        }
        try {
            return new NodeMetadata(version, parts.labels, instances, List.copyOf(held.values()));
        } catch (IllegalArgumentException e) {
            dropped.accept(String.valueOf(e.getMessage()));
            return new NodeMetadata(
                    version, new TreeMap<>(), instances, List.copyOf(held.values()));
        }
    }

    private static void read(Runnable instance, Consumer<String> dropped) {
        try {
            instance.run();
        } catch (IllegalArgumentException e) {
            dropped.accept(String.valueOf(e.getMessage()));
        } catch (InvalidPacketException e) {
            dropped.accept("the bytes of an instance are not valid");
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

    private static HeldInstance readOrWrite(Codec codec, HeldInstance held) {
        return new HeldInstance(
                readOrWrite(codec, held.instance()),
                codec.constant(held.holding(), Holding.BESIDE),
                codec.counter(held.claim()),
                codec.flag(held.isWithdrawn()));
    }

    /**
     * Encoded metadata, cut into the parts that a {@link Rumor.MetadataDelta} replaces. The parts
     * keep their original bytes, so a delta also carries fields that this release does not know.
     */
    public static final class Parts {
        private final SortedMap<String, String> labels;
        private final List<ByteBuffer> own = new ArrayList<>();
        private final ByteBuffer head;
        private final SortedMap<Instance.Key, ByteBuffer> held = new TreeMap<>(HeldInstance.ORDER);
        private final ByteBuffer tail;

        private Parts(byte[] content) {
            Codec in = Codec.reader(ByteBuffer.wrap(content));
            WireVersions.CURRENT.readOrWrite(in);
            labels = in.texts(new TreeMap<>());
            for (long left = in.varint(0); left > 0; left--) {
                Codec.check(left <= Limits.INSTANCES, Rejection.MALFORMED);
                own.add(in.nextGroup().remaining());
            }
            head = ByteBuffer.wrap(content, 0, content.length - in.remaining().remaining());
            Codec.check(head.remaining() <= Limits.OWN_BYTES, Rejection.MALFORMED);
            for (long left = in.hasRemaining() ? in.varint(0) : 0; left > 0; left--) {
                Codec group = in.nextGroup();
                ByteBuffer part = group.remaining();
                boolean isNew = held.put(key(group), part) == null;
                Codec.check(
                        isNew && left <= 2 * Limits.HELD_INSTANCES + Limits.LINKS,
                        Rejection.MALFORMED);
            }
            tail = in.remaining();
        }

        /** Returns the parts, or null if the bytes do not have the structure of metadata. */
        public static @Nullable Parts of(byte[] content) {
            try {
                return new Parts(content);
            } catch (InvalidPacketException e) {
                return null;
            }
        }

        private static Instance.Key key(Codec in) {
            String service = in.text("", Limits.NAME_BYTES).toLowerCase(Locale.ROOT);
            return new Instance.Key(service, in.text("", Limits.NAME_BYTES));
        }

        /** Returns whether everything before the held instances is equal. */
        public boolean hasHeadOf(Parts other) {
            return head.equals(other.head);
        }

        /** Returns the keys of the held instances that are new, changed or gone. */
        public Set<Instance.Key> changedSince(Parts earlier) {
            Set<Instance.Key> changed = new TreeSet<>(HeldInstance.ORDER);
            Map<Instance.Key, ByteBuffer> gone = new LinkedHashMap<>(earlier.held);
            held.forEach(
                    (key, part) -> {
                        if (!part.equals(gone.remove(key))) {
                            changed.add(key);
                        }
                    });
            changed.addAll(gone.keySet());
            return changed;
        }

        /** Returns the delta that has the given parts of this metadata. */
        public Rumor.MetadataDelta delta(
                Rumor.Metadata whole, long base, boolean withHead, Set<Instance.Key> keys) {
            List<byte[]> changes = new ArrayList<>();
            for (Instance.Key key : keys) {
                ByteBuffer part = held.get(key);
                changes.add(part != null ? copy(part) : removal(key));
            }
            byte[] newHead = withHead ? copy(head) : new byte[0];
            return new Rumor.MetadataDelta(
                    whole.about(), base, whole.version(), hash(whole.content()), newHead, changes);
        }

        private static byte[] removal(Instance.Key key) {
            return write(
                    SMALL_BYTES,
                    codec -> {
                        codec.text(key.service(), SMALL_BYTES); // lower case can be longer
                        codec.text(key.id(), SMALL_BYTES);
                    });
        }

        private static byte[] copy(ByteBuffer part) {
            byte[] bytes = new byte[part.remaining()];
            part.duplicate().get(bytes);
            return bytes;
        }

        /** Returns the metadata after a delta, or null if that is invalid or has another hash. */
        public byte @Nullable [] apply(Rumor.MetadataDelta delta) {
            SortedMap<Instance.Key, ByteBuffer> next = new TreeMap<>(held);
            try {
                for (byte[] change : delta.held()) {
                    Codec in = Codec.reader(ByteBuffer.wrap(change));
                    next.compute(
                            key(in),
                            (key, old) -> in.hasRemaining() ? ByteBuffer.wrap(change) : null);
                }
                ByteBuffer newHead = delta.head().length > 0 ? ByteBuffer.wrap(delta.head()) : head;
                byte[] content = join(newHead, next.values(), tail);
                return hash(content) == delta.hash() ? content : null;
            } catch (InvalidPacketException | IllegalArgumentException e) {
                return null;
            }
        }
    }
}
