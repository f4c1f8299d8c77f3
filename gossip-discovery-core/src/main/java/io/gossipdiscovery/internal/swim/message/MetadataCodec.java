package io.gossipdiscovery.internal.swim.message;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.SiteLink;

import org.jspecify.annotations.Nullable;

import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Converts node metadata to and from bytes. The encoding starts with the <em>head</em>, which
 * contains the protocol versions that the node supports, its labels and its own instances. The
 * <em>records</em> follow: one for each instance that the node announces on behalf of another
 * process, one for each link to another site, and one for each problem of the node.
 *
 * <p>The format is the same in all protocol versions, because it can be extended. A later release
 * can append fields to an instance, to a record or to the metadata as a whole. Nodes that do not
 * know these fields still store, hash and forward the original bytes.
 */
public final class MetadataCodec {
    private static final HeldInstance ANY_HELD =
            new HeldInstance(InstanceCodec.ANY_INSTANCE, Holding.BESIDE, 0, false);
    private static final SiteLink ANY_LINK =
            new SiteLink(
                    "a", "b", 0, SiteLink.State.DISCONNECTED, Instant.EPOCH, Duration.ZERO, "");

    private MetadataCodec() {}

    /** Encodes the metadata of a node that speaks {@link WireVersions#CURRENT}. */
    public static byte[] encode(NodeMetadata metadata) {
        return encode(metadata, WireVersions.CURRENT);
    }

    /**
     * Encodes a node's metadata. The node id and the metadata version are not included, because the
     * enclosing {@link Rumor.Metadata} carries them.
     *
     * @param versions the wire protocol versions that the node supports
     * @throws IllegalArgumentException if the node's labels, own instances and links together
     *     exceed {@link Limits#OWN_BYTES}, or if the entire metadata exceeds {@link
     *     Limits#NODE_METADATA_BYTES}
     */
    public static byte[] encode(NodeMetadata metadata, WireVersions versions) {
        byte[] head = encodeHead(metadata, versions);
        SortedMap<RecordKey, ByteBuffer> records = new TreeMap<>();
        int ownBytes = head.length;
        for (SiteLink link : metadata.links()) {
            byte[] record = record(RecordKey.LINK, codec -> readOrWrite(codec, link));
            records.put(RecordKey.ofLink(link.site()), ByteBuffer.wrap(record));
            ownBytes += record.length + Short.BYTES;
        }
        Limits.check("the list of own instances and links", ownBytes, "bytes", Limits.OWN_BYTES);
        for (HeldInstance held : metadata.held()) {
            records.put(RecordKey.of(held.key()), ByteBuffer.wrap(record(held)));
        }
        for (NodeProblem problem : metadata.problems()) {
            records.put(
                    RecordKey.ofProblem(problem.kind().name()), ByteBuffer.wrap(record(problem)));
        }
        return join(ByteBuffer.wrap(head), records.values(), ByteBuffer.allocate(0));
    }

    private static byte[] encodeHead(NodeMetadata metadata, WireVersions versions) {
        try {
            return Codec.toBytes(
                    Limits.OWN_BYTES,
                    codec -> {
                        versions.readOrWrite(codec);
                        codec.texts(metadata.labels());
                        codec.list(
                                metadata.instances(),
                                InstanceCodec.ANY_INSTANCE,
                                it -> InstanceCodec.readOrWrite(codec, it));
                    });
        } catch (BufferOverflowException e) {
            throw new IllegalArgumentException(
                    "The metadata of all instances of this node is larger than "
                            + Limits.OWN_BYTES
                            + " bytes. Register fewer instances or less metadata.");
        }
    }

    private static byte[] record(HeldInstance held) {
        return record(RecordKey.HELD_INSTANCE, codec -> readOrWrite(codec, held));
    }

    private static byte[] record(NodeProblem problem) {
        return record(
                RecordKey.PROBLEM,
                codec -> {
                    codec.text(problem.kind().name(), Limits.NAME_BYTES);
                    codec.text(problem.detail(), Limits.VALUE_BYTES);
                });
    }

    /** Decodes a {@link NodeProblem}, or returns empty if its kind is unknown to this release. */
    private static Optional<NodeProblem> readProblem(Codec in) {
        String name = in.text("", Limits.NAME_BYTES);
        String detail = in.text("", Limits.VALUE_BYTES);
        return Arrays.stream(ProblemKind.values())
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .map(kind -> new NodeProblem(kind, detail));
    }

    private static byte[] record(int kind, Consumer<Codec> fields) {
        return Codec.toBytes(
                Limits.OWN_BYTES,
                codec -> {
                    codec.int8(kind);
                    fields.accept(codec);
                });
    }

    /**
     * Returns the approximate number of bytes that a {@link HeldInstance} adds to a node's encoded
     * metadata.
     */
    public static int size(HeldInstance held) {
        // Add the size of the record's length prefix.
        return record(held).length + Short.BYTES;
    }

    private static byte[] join(ByteBuffer head, Collection<ByteBuffer> records, ByteBuffer tail) {
        int maxBytes = head.remaining() + Integer.BYTES + tail.remaining();
        for (ByteBuffer part : records) {
            maxBytes += Integer.BYTES + part.remaining();
        }
        ByteBuffer out = ByteBuffer.allocate(maxBytes).put(head.duplicate());
        Codec.writeVarint(out, records.size());
        for (ByteBuffer part : records) {
            Codec.writeVarint(out, part.remaining());
            out.put(part.duplicate());
        }
        out.put(tail.duplicate());
        Limits.check("the metadata", out.position(), "bytes", Limits.NODE_METADATA_BYTES);
        return Arrays.copyOf(out.array(), out.position());
    }

    /**
     * Reads from a node's encoded metadata which wire versions that node supports. The bytes must
     * already have passed {@link #decode}.
     */
    public static WireVersions wireVersions(byte[] content) {
        return WireVersions.CURRENT.readOrWrite(Codec.reader(ByteBuffer.wrap(content)));
    }

    /**
     * Decodes metadata. Leaves out each invalid instance or link, and the labels if one is invalid.
     *
     * @param dropped gets the reason for each part that is left out
     * @return null if the bytes do not have the structure of metadata
     */
    public static @Nullable NodeMetadata decode(
            long version, byte[] content, Consumer<String> dropped) {
        return decode(version, content, null, new byte[0], dropped);
    }

    /**
     * Like {@link #decode(long, byte[], Consumer)}, but reuses each unchanged {@link HeldInstance}
     * of an earlier result instead of decoding it again.
     *
     * @param earlier the decoded and validated form of {@code earlierContent}, or null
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
            Codec.readOrDrop(() -> instances.add(readOwn(part)), dropped);
        }
        Map<RecordKey, HeldInstance> unchanged = new TreeMap<>();
        Set<RecordKey> changed = parts.records.keySet();
        if (earlier != null && !earlier.held().isEmpty()) {
            changed = parts.changedSince(Objects.requireNonNull(Parts.of(earlierContent)));
            earlier.held().forEach(it -> unchanged.put(RecordKey.of(it.key()), it));
        }
        List<HeldInstance> held = new ArrayList<>();
        List<SiteLink> links = new ArrayList<>();
        List<NodeProblem> problems = new ArrayList<>();
        for (Map.Entry<RecordKey, ByteBuffer> record : parts.records.entrySet()) {
            Codec in = Codec.reader(record.getValue().duplicate());
            int kind = in.int8(0);
            if (kind == RecordKey.PROBLEM) {
                Codec.readOrDrop(() -> readProblem(in).ifPresent(problems::add), dropped);
            } else if (kind == RecordKey.LINK) {
                Codec.readOrDrop(() -> links.add(readOrWrite(in, ANY_LINK)), dropped);
            } else if (changed.contains(record.getKey())) {
                Codec.readOrDrop(() -> held.add(readOrWrite(in, ANY_HELD)), dropped);
            } else if (unchanged.containsKey(record.getKey())) {
                held.add(unchanged.get(record.getKey()));
            }
        }
        try {
            return new NodeMetadata(version, parts.labels, instances, held, links, problems);
        } catch (IllegalArgumentException e) {
            dropped.accept(String.valueOf(e.getMessage()));
            return new NodeMetadata(version, new TreeMap<>(), instances, held, links, problems);
        }
    }

    private static Instance readOwn(ByteBuffer group) {
        Instance instance = InstanceCodec.read(Codec.reader(group));
        Codec.check(instance.remote().isEmpty(), DropReason.MALFORMED);
        return instance;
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

    private static HeldInstance readOrWrite(Codec codec, HeldInstance held) {
        return new HeldInstance(
                InstanceCodec.readOrWrite(codec, held.instance()),
                codec.constant(held.holding(), Holding.BESIDE),
                codec.counter(held.claim()),
                codec.flag(held.isWithdrawn()));
    }

    private static SiteLink readOrWrite(Codec codec, SiteLink link) {
        String site = codec.name(link.site()); // must come first, because readKey() expects it
        return new SiteLink(
                codec.name(link.home()),
                site,
                codec.count(link.order()),
                codec.constant(link.state(), SiteLink.State.DISCONNECTED),
                Instant.ofEpochMilli(codec.varint(link.since().toEpochMilli())),
                Duration.ofMillis(codec.varint(link.roundTrip().toMillis())),
                codec.text(link.problem(), Limits.VALUE_BYTES),
                codec.count(link.homeWeight()));
    }

    /**
     * Encoded metadata, cut into the parts that a {@link Rumor.MetadataDelta} replaces. The parts
     * keep their original bytes, so a delta also carries fields that this release does not know.
     */
    public static final class Parts {
        private final SortedMap<String, String> labels;
        private final List<ByteBuffer> own = new ArrayList<>();
        private final ByteBuffer head;
        private final SortedMap<RecordKey, ByteBuffer> records = new TreeMap<>();
        private final ByteBuffer tail;

        private Parts(byte[] content) {
            Codec in = Codec.reader(ByteBuffer.wrap(content));
            WireVersions.CURRENT.readOrWrite(in);
            labels = in.texts(new TreeMap<>());
            for (long left = in.varint(0); left > 0; left--) {
                Codec.check(left <= Limits.INSTANCES, DropReason.MALFORMED);
                own.add(in.nextGroup().remaining());
            }
            head = ByteBuffer.wrap(content, 0, content.length - in.remaining().remaining());
            Codec.check(head.remaining() <= Limits.OWN_BYTES, DropReason.MALFORMED);
            int links = 0;
            int problems = 0;
            for (long left = in.hasRemaining() ? in.varint(0) : 0; left > 0; left--) {
                Codec group = in.nextGroup();
                ByteBuffer record = group.remaining();
                RecordKey key = readKey(group.int8(0), group);
                links += key.kind() == RecordKey.LINK ? 1 : 0;
                problems += key.kind() == RecordKey.PROBLEM ? 1 : 0;
                Codec.check(
                        records.put(key, record) == null
                                && links <= Limits.LINKS
                                && problems <= Limits.PROBLEMS
                                && records.size() - links - problems <= 2 * Limits.HELD_INSTANCES,
                        DropReason.MALFORMED);
            }
            tail = in.remaining();
        }

        /**
         * Splits a node's encoded metadata into the parts that a delta can replace. Returns null if
         * the bytes are malformed.
         */
        public static @Nullable Parts of(byte[] content) {
            try {
                return new Parts(content);
            } catch (InvalidPacketException e) {
                return null;
            }
        }

        /**
         * Reads the key of a metadata record. The caller has already read {@code kind}, which
         * identifies the record's type.
         */
        private static RecordKey readKey(int kind, Codec in) {
            return switch (kind) {
                case RecordKey.HELD_INSTANCE -> InstanceCodec.readKey(in.nextGroup());
                case RecordKey.LINK -> RecordKey.ofLink(in.text("", Limits.NAME_BYTES));
                case RecordKey.PROBLEM -> RecordKey.ofProblem(in.text("", Limits.NAME_BYTES));
                default -> throw new InvalidPacketException(DropReason.MALFORMED);
            };
        }

        /**
         * Returns whether this metadata and {@code other} have the same head. The head consists of
         * the node's supported protocol versions, its labels, and the instances that it runs
         * itself.
         */
        public boolean hasHeadOf(Parts other) {
            return head.equals(other.head);
        }

        /**
         * Returns the keys of the metadata records, such as held instances and site links, that
         * were added, changed or removed since {@code earlier}.
         */
        public Set<RecordKey> changedSince(Parts earlier) {
            Set<RecordKey> changed = new TreeSet<>();
            Map<RecordKey, ByteBuffer> gone = new LinkedHashMap<>(earlier.records);
            records.forEach(
                    (key, record) -> {
                        if (!record.equals(gone.remove(key))) {
                            changed.add(key);
                        }
                    });
            changed.addAll(gone.keySet());
            return changed;
        }

        /**
         * Builds a rumor that updates a node's metadata from version {@code base} to the version in
         * {@code whole}.
         *
         * @param withHead whether to include the node's labels and the instances that it runs
         *     itself
         * @param keys the keys of the metadata records that have changed. The rumor contains the
         *     current value of each record, or a removal marker if the record no longer exists
         */
        public Rumor.MetadataDelta delta(
                Rumor.Metadata whole, long base, boolean withHead, Set<RecordKey> keys) {
            List<byte[]> changes = new ArrayList<>();
            for (RecordKey key : keys) {
                ByteBuffer record = records.get(key);
                changes.add(
                        record != null
                                ? copy(record)
                                : record(RecordKey.REMOVAL, key::readOrWrite));
            }
            byte[] newHead = withHead ? copy(head) : new byte[0];
            return new Rumor.MetadataDelta(
                    whole.about(), base, whole.version(), hash(whole.content()), newHead, changes);
        }

        private static byte[] copy(ByteBuffer part) {
            byte[] bytes = new byte[part.remaining()];
            part.duplicate().get(bytes);
            return bytes;
        }

        /**
         * Applies a delta and returns the new encoded metadata. Returns null if the delta is
         * malformed, or if the result does not match the hash that the delta specifies.
         */
        public byte @Nullable [] apply(Rumor.MetadataDelta delta) {
            SortedMap<RecordKey, ByteBuffer> next = new TreeMap<>(records);
            try {
                for (byte[] change : delta.records()) {
                    Codec in = Codec.reader(ByteBuffer.wrap(change));
                    int kind = in.int8(0);
                    if (kind == RecordKey.REMOVAL) {
                        next.remove(RecordKey.ofLink("").readOrWrite(in));
                    } else {
                        next.put(readKey(kind, in), ByteBuffer.wrap(change));
                    }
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
