package io.gossipdiscovery.bench.interfaces;

import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.util.function.SingletonSupplier;

/** What one member announces, and the cipher with which it sends. Guarded by its {@link StandIns}. */
final class StandIn {
    /** A restart is four changes: the member drains, leaves, starts, and becomes ready. */
    static final int CHANGES_PER_RESTART = 4;

    private final Shape shape;
    private final Map<String, String> labels;
    private final int index;
    private final Supplier<PacketCipher> cipher =
            SingletonSupplier.of(() -> new PacketCipher(StandIns.CLUSTER, StandIns.KEYS, new SecureRandom()));
    private NodeId id;
    private int changes;
    private long version = 1;

    StandIn(Shape shape, Map<String, String> labels, int index, long generation) {
        this.labels = labels;
        this.shape = shape;
        this.index = index;
        id = new NodeId(Shape.addressOf(index), generation);
    }

    NodeId id() {
        return id;
    }

    PacketCipher cipher() {
        return cipher.get();
    }

    String service() {
        return shape.serviceOf(index);
    }

    List<Rumor> join(InstanceStatus status) {
        return List.of(new Rumor.Alive(id, 1), announce(status));
    }

    /** Takes the next step of a restart. The generations of all members stay distinct. */
    List<Rumor> change() {
        return switch (changes++ % CHANGES_PER_RESTART) {
            case 0 -> List.of(announce(InstanceStatus.OUT_OF_SERVICE));
            case 1 -> List.of(new Rumor.Left(id, 1, 0));
            case 2 -> {
                id = new NodeId(id.address(), id.generation() + shape.members());
                yield join(InstanceStatus.STARTING);
            }
            default -> List.of(announce(InstanceStatus.UP));
        };
    }

    List<MetadataRecord> records(InstanceStatus status) {
        Instance instance =
                shape.instanceOf(index, (changes + 1) / CHANGES_PER_RESTART).withStatus(status);
        return new RecordEncoder(new TreeMap<>(labels)).encode(List.of(instance), List.of());
    }

    private Rumor announce(InstanceStatus status) {
        return new MemberMetadata(version++, WireVersions.CURRENT, records(status)).toRumor(id);
    }
}
