package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.MILLI;
import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.Visibility;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Frequent changes of metadata are sent at a limited rate. */
class MetadataLimitTest {
    /** Equal to the limits in {@code LocalMember}. */
    private static final int BURST = 4;

    private static final int URGENT_BURST = 32;
    private static final long INTERVAL_NANOS = 400 * MILLI;
    private static final NodeId A = nodeId(2, 100);

    private final TestNode node = TestNode.withMembers(A);

    @Test
    void theFirstChangesAreSentAtOnce() {
        for (int i = 1; i <= BURST; i++) {
            setInstance(instance(i));
            assertThat(ownMetadata().instances()).containsExactly(instance(i));
        }
        assertThat(node.metadataThrottled).isZero();
    }

    @Test
    void frequentChangesAreLimitedAndTheLastOneIsSent() {
        for (int i = 1; i <= 10_000; i++) {
            setInstance(instance(i));
            node.run(1);
        }
        long rate = 10_000 * MILLI / INTERVAL_NANOS;
        assertThat(ownMetadata().version()).isBetween(rate, 1 + BURST + rate);
        assertThat(node.metadataThrottled).isGreaterThan(9_900);
        node.run(400);
        assertThat(ownMetadata().instances()).containsExactly(instance(10_000));
    }

    @Test
    void aRevertedChangeIsNeverSent() {
        useUpBurst();
        NodeMetadata before = ownMetadata();
        setInstance(instance(77));
        node.setInstances(before.instances());
        node.run(2_000);
        assertThat(ownMetadata()).isEqualTo(before);
    }

    @Test
    void drainingIsSentAtOnce() {
        for (int i = 1; i <= 1_000; i++) {
            setInstance(instance(i));
            node.run(1);
        }
        Instance draining = instance(1_000).withStatus(InstanceStatus.DRAINING);
        setInstance(draining);
        assertThat(ownMetadata().instances()).containsExactly(draining);
    }

    @Test
    void removedInstancesAreSentAtOnce() {
        useUpBurst();
        node.setInstances(List.of());
        assertThat(ownMetadata().instances()).isEmpty();
    }

    @Test
    void urgentChangesHaveALimitToo() {
        useUpBurst();
        long before = ownMetadata().version();
        for (int i = 0; i < 200; i++) {
            node.setInstances(instances(200 - i)); // removes one instance each time
        }
        assertThat(ownMetadata().version() - before).isLessThanOrEqualTo(URGENT_BURST);
    }

    @Test
    void tooLargeMetadataIsRefusedAtOnceEvenIfChangesWait() {
        useUpBurst();
        NodeMetadata before = ownMetadata();
        List<Instance> huge = IntStream.range(0, 100)
                .mapToObj(i -> instance(i).withId("i" + i).withMetadata(Map.of("k", "v".repeat(1000))))
                .toList();
        assertThatThrownBy(() -> node.setInstances(huge)).isInstanceOf(IllegalArgumentException.class);
        node.run(1_000);
        assertThat(ownMetadata()).isEqualTo(before);
    }

    @Test
    void awaitVisibleIncludesAChangeThatIsNotSentYet() {
        useUpBurst();
        long version = ownMetadata().version();
        setInstance(instance(99));
        node.swim.awaitVisible(node.now, 1, 1.0, 60_000 * MILLI);
        node.receive(A, new Message.Ack(1, 0, version));
        node.receive(A, new Message.Ack(1, node.swim.viewHash(), version));
        assertThat(node.endedWaits).isEmpty();
        node.run(400);
        assertThat(ownMetadata().instances()).containsExactly(instance(99));
        node.receive(A, new Message.Ack(1, 0, version + 1));
        assertThat(node.endedWaits).containsExactly(Map.entry(1L, new Visibility(1, 1)));
    }

    @Test
    void awaitVisibleDoesNotWaitForARevertedChange() {
        useUpBurst();
        NodeMetadata before = ownMetadata();
        setInstance(instance(99));
        node.swim.awaitVisible(node.now, 1, 1.0, 60_000 * MILLI);
        node.setInstances(before.instances());
        node.receive(A, new Message.Ack(1, 0, before.version()));
        assertThat(node.endedWaits).containsExactly(Map.entry(1L, new Visibility(1, 1)));
    }

    private void useUpBurst() {
        for (int i = 1; i <= BURST; i++) {
            setInstance(instance(i));
        }
    }

    private void setInstance(Instance instance) {
        node.setInstances(List.of(instance));
    }

    private NodeMetadata ownMetadata() {
        return node.member(SELF).metadata().orElseThrow();
    }

    private static List<Instance> instances(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Instance.of("service", "id-" + i, "host", 1))
                .toList();
    }

    private static Instance instance(int version) {
        return Instance.of("service", "i", "host", 1).withVersion("v" + version);
    }
}
