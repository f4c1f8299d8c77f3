package io.gossipdiscovery.internal.swim.sync;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A delta has the effect of the whole metadata, or none. */
class MetadataDeltaTest {
    private static final NodeId OWNER = nodeId(2, 1);

    /** Makes the metadata large enough for deltas. */
    private static final SortedMap<String, String> LABELS = new TreeMap<>(Map.of("notes", "x".repeat(300)));

    private final TestNode node = TestNode.withMembers(OWNER);

    /** The merge law. The last rumor stands for the answer to the node's request. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void deltasInAnyOrderLeadOnlyToVersionsThatExisted(long seed) {
        Random random = new Random(seed);
        int applied = 0;
        for (int round = 0; round < 100; round++) {
            List<NodeMetadata> versions = IntStream.rangeClosed(1, 6)
                    .mapToObj(it -> random(it, random))
                    .toList();
            List<Rumor> rumors = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                int to = 1 + random.nextInt(5);
                rumors.add(delta(versions.get(random.nextInt(to)), versions.get(to)));
            }
            rumors.add(whole(versions.get(random.nextInt(6))));
            Collections.shuffle(rumors, random);
            TestNode receiver = TestNode.withMembers(OWNER);
            receiver.receive(OWNER, whole(versions.get(0)));
            for (Rumor rumor : rumors) {
                long before = known(receiver).version();
                receiver.receive(OWNER, rumor);
                NodeMetadata after = known(receiver);
                assertThat(after.version()).isGreaterThanOrEqualTo(before);
                assertThat(after).isEqualTo(versions.get((int) after.version() - 1));
                applied += rumor instanceof Rumor.MetadataDelta && after.version() > before ? 1 : 0;
            }
            receiver.receive(OWNER, whole(versions.get(5)));
            TestNode reference = TestNode.withMembers(OWNER);
            reference.receive(OWNER, whole(versions.get(5)));
            assertThat(receiver.swim.viewHash()).isEqualTo(reference.swim.viewHash());
        }
        assertThat(applied).isGreaterThan(100);
    }

    @Test
    void afterAGapTheNodeAsksForTheChangesSinceItsVersion() {
        node.receive(OWNER, whole(version(1, "a")));

        node.receive(OWNER, delta(version(2, "b"), version(3, "c")));

        assertThat(node.takeSent(Message.MetadataRequest.class))
                .containsExactly(new Message.MetadataRequest(List.of(OWNER), List.of(1L)));
    }

    @Test
    void afterADeltaThatDoesNotFitTheNodeAsksForEverything() {
        node.receive(OWNER, whole(version(1, "a", "forged")));

        node.receive(OWNER, delta(version(1, "a"), version(2, "b")));

        assertThat(known(node).version()).isEqualTo(1);
        assertThat(node.takeSent(Message.MetadataRequest.class))
                .containsExactly(new Message.MetadataRequest(List.of(OWNER)));
    }

    @Test
    void aDeltaCannotBringAnInstanceThatTheWholeCouldNot() {
        node.receive(OWNER, whole(version(1, "a")));
        Instance local = Instance.of("db", "b", "169.254.169.254", 80);

        node.receive(OWNER, delta(version(1, "a"), new NodeMetadata(2, LABELS, List.of(instance("a"), local))));

        assertThat(known(node)).isEqualTo(version(2, "a"));
        assertThat(node.rejections).containsExactly(DropReason.INVALID_INSTANCE);
    }

    @Test
    void aDeltaKeepsTheRecordsOfALaterRelease() {
        Rumor.Metadata first = withUnknownRecord(whole(version(1, "a")));
        Rumor.Metadata second = withUnknownRecord(whole(version(2, "b")));
        node.receive(OWNER, first);

        node.receive(OWNER, TestRecords.delta(first, second));

        assertThat(known(node)).isEqualTo(version(2, "b"));
    }

    @Test
    void aNodeReplacesAForgedDeltaInItsNameAndKeepsItsInstances() {
        node.setInstances(List.of(instance("a")));

        node.receive(OWNER, new Rumor.MetadataDelta(SELF, 2, 7, 0, List.of()));

        assertThat(node.member(SELF).metadata().orElseThrow().version()).isEqualTo(8);
        assertThat(node.member(SELF).instances()).containsExactly(instance("a"));
    }

    private static Rumor.Metadata withUnknownRecord(Rumor.Metadata rumor) {
        ByteBuffer content = ByteBuffer.allocate(rumor.content().length + 3);
        content.put(rumor.content()).put(new byte[] {31, 1, 7}); // kind 31, with one byte
        return new Rumor.Metadata(OWNER, rumor.version(), content.array());
    }

    private static NodeMetadata known(TestNode node) {
        return node.member(OWNER).metadata().orElseThrow();
    }

    private static NodeMetadata random(long version, Random random) {
        List<Instance> instances = new ArrayList<>();
        for (String id : List.of("a", "b", "c", "d")) {
            if (random.nextInt(4) > 0) {
                instances.add(instance(id).withVersion(String.valueOf(random.nextInt(2))));
            }
        }
        List<NodeProblem> problems = Stream.of(ProblemKind.TCP_BLOCKED, ProblemKind.BRIDGE_OPEN)
                .filter(any -> random.nextBoolean())
                .map(it -> new NodeProblem(it, "detail " + random.nextInt(2)))
                .toList();
        return new NodeMetadata(version, LABELS, instances, problems);
    }

    private static NodeMetadata version(long version, String... ids) {
        return new NodeMetadata(
                version,
                LABELS,
                Arrays.stream(ids).map(MetadataDeltaTest::instance).toList());
    }

    private static Instance instance(String id) {
        return Instance.of("DB", id, "10.9.0.1", 5432);
    }

    private static Rumor.Metadata whole(NodeMetadata metadata) {
        return new Rumor.Metadata(OWNER, metadata.version(), TestRecords.encode(metadata));
    }

    private static Rumor delta(NodeMetadata from, NodeMetadata to) {
        return TestRecords.delta(whole(from), whole(to));
    }
}
