package io.gossipdiscovery.internal.catalog.records;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.RecordKey;
import io.gossipdiscovery.internal.swim.runtime.RecordHints;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import java.nio.ByteBuffer;
import java.util.Arrays;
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

    /** An instance of the node. Records of this kind are numbered in the order of registration. */
    static final int INSTANCE = 1;

    static final int PROBLEM = 2;

    /** Estimated heap bytes of a decoded record, excluding its text and its metadata entries. */
    private static final int OBJECT_BYTES = 650;

    /** Estimated heap bytes per label or metadata entry, excluding its text. */
    private static final int ENTRY_BYTES = 150;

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
        byte[] bytes = Codec.toBytes(Limits.REGISTERED_BYTES, out -> write(out, key.kind(), value));
        return new MetadataRecord(key, bytes, value);
    }

    private static void write(Codec out, int kind, Object value) {
        switch (kind) {
            case LABELS -> ((Labels) value).write(out);
            case INSTANCE -> InstanceCodec.write(out, (Instance) value);
            case PROBLEM -> {
                NodeProblem problem = (NodeProblem) value;
                out.text(problem.kind().name(), Limits.NAME_BYTES);
                out.text(problem.detail(), Limits.VALUE_BYTES);
                if (!problem.service().isEmpty()) {
                    out.text(problem.service(), Limits.VALUE_BYTES);
                    out.text(problem.instance(), Limits.VALUE_BYTES);
                }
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
            case INSTANCE -> InstanceCodec.read(in);
            case PROBLEM -> readProblem(in);
            default -> null;
        };
    }

    private static Codec reader(MetadataRecord record) {
        return Codec.reader(ByteBuffer.wrap(record.value()));
    }

    private static @Nullable NodeProblem readProblem(Codec in) {
        String name = in.text("", Limits.NAME_BYTES);
        String detail = in.text("", Limits.VALUE_BYTES);
        boolean hasFields = name.equals(ProblemKind.INSTANCE_UNREACHABLE.name()) && in.hasRemaining();
        String service = hasFields ? in.text("", Limits.VALUE_BYTES) : "";
        String instance = hasFields ? in.text("", Limits.VALUE_BYTES) : "";
        return Arrays.stream(ProblemKind.values())
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .map(kind -> new NodeProblem(kind, detail, service, instance))
                .orElse(null);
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
        return wasUp.isPresent() && !wasUp.equals(after.flatMap(RecordCodec::keyIfUp));
    }

    private static Optional<Instance.Key> keyIfUp(Object value) {
        return value instanceof Instance it && it.status() == InstanceStatus.UP
                ? Optional.of(it.key())
                : Optional.empty();
    }

    private static Optional<Object> valueOf(@Nullable MetadataRecord record) {
        return record == null ? Optional.empty() : decode(record, reason -> {});
    }

    @Override
    public boolean isStarting(MemberMetadata metadata) {
        return metadata.records().stream()
                .allMatch(it -> it.key().kind() == LABELS || it.key().kind() == PROBLEM);
    }
}
