package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.internal.catalog.records.InstanceCodec;
import io.gossipdiscovery.model.Instance;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A batch of encoded instances that is always sent to another site as a whole. The receiver stores
 * and hashes the original bytes rather than the decoded instances. Both sites thus compute the same
 * hash, even if the receiver skips an unknown field or rejects an instance. Immutable.
 */
public final class InstanceBatch {
    static final InstanceBatch EMPTY = new InstanceBatch(new byte[0]);

    private final byte[] bytes;
    private final InstanceBatches.Hash hash;

    /**
     * The decoded instances of a group.
     *
     * @param invalid the number of instances that were skipped because they failed validation
     */
    public record Content(List<Instance> instances, int invalid) {}

    InstanceBatch(byte[] bytes) {
        this.bytes = bytes;
        hash = InstanceBatches.Hash.of(bytes);
    }

    /** Reads the instances. Never throws. */
    public Content content() {
        List<String> problems = new ArrayList<>();
        List<Instance> instances = InstanceCodec.decodeAll(bytes, InstanceBatches.MAX_INSTANCES, problems::add);
        return new Content(instances, problems.size());
    }

    int size() {
        return bytes.length;
    }

    InstanceBatches.Hash hash() {
        return hash;
    }

    int shortHash() {
        return (int) (hash.high() >>> 32);
    }

    void write(MessageFields out) {
        out.number(bytes.length, 4).bytes(bytes);
    }

    static InstanceBatch read(ByteBuffer in) {
        return new InstanceBatch(MessageFields.bytes(in, in.getInt()));
    }
}
