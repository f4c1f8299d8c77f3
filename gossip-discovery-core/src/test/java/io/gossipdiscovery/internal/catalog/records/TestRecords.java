package io.gossipdiscovery.internal.catalog.records;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.Codec;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.RecordKey;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.List;
import java.util.function.Consumer;

/** Converts between metadata and its bytes, as two nodes on one machine do. */
public final class TestRecords {
    private static final NodeId OWNER = new NodeId(Address.parse("127.0.0.1:7946"), 1);

    private TestRecords() {}

    public static MemberMetadata records(NodeMetadata it) {
        RecordEncoder encoder = new RecordEncoder(it.labels());
        return new MemberMetadata(it.version(), WireVersions.CURRENT, encoder.encode(it.instances(), it.problems()));
    }

    public static byte[] encode(NodeMetadata metadata) {
        return records(metadata).toRumor(OWNER).content();
    }

    /** Returns the bytes of an instance, including its length. */
    public static byte[] encode(Instance instance) {
        return Codec.toBytes(Limits.REGISTERED_BYTES, out -> InstanceCodec.readOrWrite(out, instance));
    }

    /** Returns null if the bytes are no list of records. */
    public static NodeMetadata decode(long version, byte[] content, Consumer<String> dropped) {
        MemberMetadata records = MemberMetadata.read(new Rumor.Metadata(OWNER, version, content));
        return records == null
                ? null
                : new DecodedRecords().update(records, InstanceHostValidator.at(OWNER.address()), dropped);
    }

    /** Returns the delta between two versions. */
    public static Rumor.MetadataDelta delta(Rumor.Metadata from, Rumor.Metadata to) {
        MemberMetadata after = MemberMetadata.read(to);
        List<RecordKey> keys = after.changesSince(MemberMetadata.read(from)).stream()
                .map(MemberMetadata.Difference::key)
                .toList();
        return after.toDelta(to.about(), from.version(), keys);
    }
}
