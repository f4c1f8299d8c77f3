package io.gossipdiscovery.bridge.internal.link;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Some instances as bytes. The importer keeps and hashes the bytes as they came, so both sides
 * agree even if it does not know a field or refuses an instance. Immutable.
 */
public final class Group {
    static final Group EMPTY = new Group(new byte[0]);

    private static final int UP = 0;
    private static final int DRAINING = 1;

    private final byte[] bytes;
    private final Groups.Hash hash;

    /**
     * The instances of a group.
     *
     * @param invalid the number of those that this version does not allow
     */
    public record Content(List<Instance> instances, int invalid) {}

    Group(byte[] bytes) {
        this.bytes = bytes;
        hash = Groups.Hash.of(bytes);
    }

    /** Returns the bytes of an instance in a group. Any status but UP is written as DRAINING. */
    public static byte[] encode(Instance instance) {
        Fields out = new Fields().text(instance.service()).text(instance.id());
        out.text(instance.host()).number(instance.port(), 2).flag(instance.secure());
        out.number(instance.status() == InstanceStatus.UP ? UP : DRAINING, 1);
        out.text(instance.version()).number(instance.metadata().size(), 1);
        instance.metadata().forEach((name, value) -> out.text(name).text(value));
        byte[] fields = out.toBytes();
        return new Fields().number(fields.length, 2).bytes(fields).toBytes();
    }

    /** Reads the instances. Never throws. */
    public Content content() {
        List<Instance> instances = new ArrayList<>();
        int invalid = 0;
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (in.hasRemaining()) {
            int length = in.remaining() < 2 ? Integer.MAX_VALUE : in.getChar();
            if (length > in.remaining() || instances.size() + invalid == Groups.MAX_INSTANCES) {
                return new Content(instances, invalid + 1);
            }
            try {
                instances.add(Fields.read(Fields.bytes(in, length), Group::decode));
            } catch (IllegalArgumentException e) {
                invalid++;
            }
        }
        return new Content(instances, invalid);
    }

    private static Instance decode(ByteBuffer in) {
        Instance instance =
                Instance.of(Fields.text(in), Fields.text(in), Fields.text(in), in.getChar())
                        .withSecure(in.get() != 0)
                        .withStatus(in.get() == UP ? InstanceStatus.UP : InstanceStatus.DRAINING)
                        .withVersion(Fields.text(in));
        Map<String, String> metadata = new HashMap<>();
        for (int left = Byte.toUnsignedInt(in.get()); left > 0; left--) {
            metadata.put(Fields.text(in), Fields.text(in));
        }
        return instance.withMetadata(metadata);
    }

    int size() {
        return bytes.length;
    }

    Groups.Hash hash() {
        return hash;
    }

    int shortHash() {
        return (int) (hash.high() >>> 32);
    }

    void write(Fields out) {
        out.number(bytes.length, 4).bytes(bytes);
    }

    static Group read(ByteBuffer in) {
        return new Group(Fields.bytes(in, in.getInt()));
    }
}
