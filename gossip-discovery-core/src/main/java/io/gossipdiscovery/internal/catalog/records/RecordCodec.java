package io.gossipdiscovery.internal.catalog.records;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.RecordKey;
import io.gossipdiscovery.internal.swim.runtime.RecordHints;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.SiteLink;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Defines the kinds of records, converts each of them to and from bytes, and gives the protocol its
 * hints about them.
 *
 * <p>A later release can append fields to a record, or add a kind. Nodes that do not know them
 * still store, hash and forward the bytes.
 */
public final class RecordCodec implements RecordHints {
    public static final RecordHints HINTS = new RecordCodec();

    /** The node's labels. There is one such record, or none if the node has no labels. */
    static final int LABELS = 0;

    /** An instance that the node runs itself. Records of this kind are numbered in the order of registration. */
    static final int INSTANCE = 1;

    static final int EXTERNAL_INSTANCE = 2;
    static final int LINK = 3;
    static final int PROBLEM = 4;

    /** Estimated heap bytes of a decoded record, excluding its text and its metadata entries. */
    private static final int OBJECT_BYTES = 650;

    /** Estimated heap bytes per label or metadata entry, excluding its text. */
    private static final int ENTRY_BYTES = 150;

    private static final ExternalInstance ANY_EXTERNAL =
            new ExternalInstance(InstanceCodec.ANY_INSTANCE, ExternalState.BESIDE, 0, false);
    public static final SiteLink ANY_LINK =
            new SiteLink("a", "b", 0, SiteLink.State.DISCONNECTED, Instant.EPOCH, Duration.ZERO, "");

    /** The value of a {@link #LABELS} record, which is encoded as a sequence of name-value pairs without a count. */
    record Labels(SortedMap<String, String> entries) {
        void write(Codec out) {
            entries.forEach((name, value) -> {
                out.name(name);
                out.text(value, Limits.METADATA_BYTES);
            });
        }

        static Labels read(Codec in) {
            Map<String, String> entries = new TreeMap<>();
            while (in.hasRemaining() && entries.size() <= Limits.ENTRIES) {
                entries.put(in.name(""), in.text("", Limits.METADATA_BYTES));
            }
            return new Labels(Limits.checkMetadata("labels", entries));
        }

        static int count(Codec in) {
            int texts = 0;
            for (; in.hasRemaining(); texts++) {
                in.nextGroup();
            }
            return texts / 2;
        }
    }

    private RecordCodec() {}

    /** Encodes a value, whose type must be that of the key's kind. */
    static MetadataRecord encode(RecordKey key, Object value) {
        byte[] bytes = Codec.toBytes(Limits.OWN_BYTES, out -> write(out, key.kind(), value));
        return new MetadataRecord(key, bytes, value);
    }

    private static void write(Codec out, int kind, Object value) {
        switch (kind) {
            case LABELS -> ((Labels) value).write(out);
            case INSTANCE -> InstanceCodec.write(out, (Instance) value);
            case EXTERNAL_INSTANCE -> readOrWrite(out, (ExternalInstance) value);
            case LINK -> readOrWrite(out, (SiteLink) value);
            case PROBLEM -> {
                out.text(((NodeProblem) value).kind().name(), Limits.NAME_BYTES);
                out.text(((NodeProblem) value).detail(), Limits.VALUE_BYTES);
            }
            default -> throw new IllegalArgumentException("no record has the kind " + kind);
        }
    }

    /**
     * Returns the value of a record, or empty if it is invalid or only a later release knows it.
     *
     * @param dropped gets the reason if the record is invalid
     */
    static Optional<Object> decode(MetadataRecord record, Consumer<String> dropped) {
        return record.source() != null
                ? Optional.of(record.source())
                : InstanceCodec.readOrDrop(() -> read(reader(record), record.key()), dropped);
    }

    private static @Nullable Object read(Codec in, RecordKey key) {
        return switch (key.kind()) {
            case LABELS -> Labels.read(in);
            case INSTANCE -> {
                Instance instance = InstanceCodec.read(in);
                Codec.check(instance.remote().isEmpty(), DropReason.MALFORMED);
                yield instance;
            }
            case EXTERNAL_INSTANCE -> readOrWrite(in, ANY_EXTERNAL);
            case LINK -> readOrWrite(in, ANY_LINK);
            case PROBLEM -> readProblem(in);
            default -> null;
        };
    }

    private static Codec reader(MetadataRecord record) {
        return Codec.reader(ByteBuffer.wrap(record.value()));
    }

    private static ExternalInstance readOrWrite(Codec codec, ExternalInstance external) {
        return new ExternalInstance(
                InstanceCodec.readOrWrite(codec, external.instance()),
                codec.constant(external.state(), ExternalState.BESIDE),
                codec.counter(external.version()),
                codec.flag(external.isDeregistered()));
    }

    public static SiteLink readOrWrite(Codec codec, SiteLink link) {
        return new SiteLink(
                codec.name(link.home()),
                codec.name(link.site()),
                codec.count(link.order()),
                codec.constant(link.state(), SiteLink.State.DISCONNECTED),
                Instant.ofEpochMilli(codec.varint(link.since().toEpochMilli())),
                Duration.ofMillis(codec.varint(link.roundTrip().toMillis())),
                codec.text(link.problem(), Limits.VALUE_BYTES),
                codec.count(link.homeWeight()));
    }

    private static @Nullable NodeProblem readProblem(Codec in) {
        String name = in.text("", Limits.NAME_BYTES);
        String detail = in.text("", Limits.VALUE_BYTES);
        return Arrays.stream(ProblemKind.values())
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .map(kind -> new NodeProblem(kind, detail))
                .orElse(null);
    }

    /** Returns an upper bound for the bytes that an external instance adds to a node's metadata. */
    public static int size(ExternalInstance external) {
        return encode(new RecordKey(EXTERNAL_INSTANCE, Limits.RECORDS), external)
                .size();
    }

    @Override
    public int decodedBytes(MetadataRecord record) {
        if (record.key().kind() > PROBLEM) {
            return 0;
        }
        // Each byte of text takes up to two bytes in a String.
        return OBJECT_BYTES + 2 * record.size() + ENTRY_BYTES * countEntries(record);
    }

    private static int countEntries(MetadataRecord record) {
        Codec in = reader(record);
        try {
            int entries = switch (record.key().kind()) {
                case LABELS -> Labels.count(in);
                case INSTANCE -> InstanceCodec.skipToMetadata(in).count(0);
                case EXTERNAL_INSTANCE ->
                    InstanceCodec.skipToMetadata(in.nextGroup()).count(0);
                default -> 0;
            };
            return Math.min(entries, Limits.ENTRIES);
        } catch (InvalidPacketException e) {
            return 0; // an invalid record has no decoded form
        }
    }

    /**
     * Returns whether other nodes must stop calling an instance, because it was deregistered, or
     * because it was UP and is now removed or has another status.
     */
    @Override
    public boolean isUrgent(MemberMetadata.Difference change) {
        Optional<Object> after = valueOf(change.after());
        Optional<Instance.Key> wasUp = valueOf(change.before()).flatMap(RecordCodec::keyIfUp);
        return after.orElse(null) instanceof ExternalInstance external && external.isDeregistered()
                || wasUp.isPresent() && !wasUp.equals(after.flatMap(RecordCodec::keyIfUp));
    }

    private static Optional<Instance.Key> keyIfUp(Object value) {
        return registeredInstance(value)
                .filter(it -> it.status() == InstanceStatus.UP)
                .map(Instance::key);
    }

    /** Returns the instance that a record's value offers to callers, if there is one. */
    static Optional<Instance> registeredInstance(Object value) {
        if (value instanceof ExternalInstance external && !external.isDeregistered()) {
            return Optional.of(external.instance());
        }
        return value instanceof Instance own ? Optional.of(own) : Optional.empty();
    }

    private static Optional<Object> valueOf(@Nullable MetadataRecord record) {
        return record == null ? Optional.empty() : decode(record, reason -> {});
    }

    @Override
    public boolean isForOthers(int kind) {
        return kind == EXTERNAL_INSTANCE || kind == LINK;
    }

    @Override
    public boolean isStarting(MemberMetadata metadata) {
        return metadata.records().stream()
                .allMatch(it -> it.key().kind() == LABELS || it.key().kind() == PROBLEM);
    }

    @Override
    public List<String> applications(MemberMetadata metadata) {
        return metadata.records().stream()
                .filter(it -> it.key().kind() == INSTANCE)
                .limit(Limits.INSTANCES)
                .flatMap(it -> valueOf(it).stream())
                .map(it -> ((Instance) it).key().service())
                .distinct()
                .toList();
    }
}
