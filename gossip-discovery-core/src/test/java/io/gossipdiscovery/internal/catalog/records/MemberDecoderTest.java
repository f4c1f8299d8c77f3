package io.gossipdiscovery.internal.catalog.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.MetadataRecord;
import io.gossipdiscovery.internal.swim.message.RecordKey;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node decodes when the records of a member change. */
class MemberDecoderTest {
    private static final NodeId OWNER = TestNode.nodeId(2, 1);
    private static final NodeId OTHER = TestNode.nodeId(3, 1);

    private final TestNode node = TestNode.withMembers(OWNER, OTHER);
    private final RecordEncoder encoder = new RecordEncoder(new TreeMap<>());
    private long version;

    @Test
    void onlyAChangedRecordIsDecodedAgain() {
        announce(List.of(own("a"), own("b"), own("c")));
        Member before = node.member(OWNER);
        Member other = node.member(OTHER);

        announce(List.of(own("b"), own("c").withVersion("2")));

        Member after = node.member(OWNER);
        assertThat(after.instances()).containsExactly(own("b"), own("c").withVersion("2"));
        assertThat(after.instances().get(0)).isSameAs(before.instances().get(1));
        assertThat(node.member(OTHER)).isSameAs(other);
    }

    @Test
    void aChangeOfTheStatusKeepsTheMetadata() {
        announce(List.of(own("a")));
        NodeMetadata before = node.member(OWNER).metadata().orElseThrow();

        node.receive(OTHER, new Rumor.Suspect(OWNER, 1, OTHER, FailureEvidence.NO_REPLY));

        assertThat(node.member(OWNER).status()).isEqualTo(MemberStatus.SUSPECT);
        assertThat(node.member(OWNER).metadata()).containsSame(before);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void theOrderOfInstancesIsPreservedAfterAnySequenceOfChanges(long seed) {
        Random random = new Random(seed);
        List<String> ids = new ArrayList<>(List.of("a", "b", "c", "d", "e", "f"));
        for (int i = 0; i < 200; i++) {
            Collections.shuffle(ids, random);
            List<Instance> own = ids.stream()
                    .limit(random.nextInt(7))
                    .map(MemberDecoderTest::own)
                    .toList();

            announce(own);

            assertThat(node.member(OWNER).instances()).isEqualTo(own);
        }
        assertThat(node.rejections).isEmpty();
    }

    @Test
    void anInvalidRecordIsSkippedButStillIncludedInTheViewHash() {
        MetadataRecord valid = record(RecordCodec.INSTANCE, 1, own("a"));
        receive(node, garbage(RecordCodec.INSTANCE, 1), valid, garbage(RecordCodec.PROBLEM, 1));

        assertThat(node.member(OWNER).instances()).containsExactly(own("a"));
        assertThat(node.rejections).containsExactly(DropReason.INVALID_INSTANCE, DropReason.INVALID_INSTANCE);
        TestNode second = TestNode.withMembers(OWNER, OTHER);
        version = 0;
        receive(second, garbage(RecordCodec.INSTANCE, 2), valid, garbage(RecordCodec.PROBLEM, 1));
        assertThat(second.member(OWNER)).isEqualTo(node.member(OWNER));
        assertThat(second.swim.viewHash()).isNotEqualTo(node.swim.viewHash());
    }

    @Test
    void aDuplicateIsUsedOnceTheOriginalHasGone() {
        Instance later = own("x").withVersion("2");
        MetadataRecord duplicate = record(RecordCodec.INSTANCE, 1, later);

        receive(node, record(RecordCodec.INSTANCE, 0, own("x")), duplicate);
        assertThat(node.member(OWNER).instances()).containsExactly(own("x"));
        receive(node, duplicate);

        assertThat(node.member(OWNER).instances()).containsExactly(later);
        assertThat(node.rejections).containsExactly(DropReason.INVALID_INSTANCE);
    }

    @Test
    void instancesBeyondTheLimitAreDropped() {
        receive(
                node,
                IntStream.rangeClosed(0, Limits.INSTANCES)
                        .mapToObj(i -> record(RecordCodec.INSTANCE, i, own("i" + i)))
                        .toArray(MetadataRecord[]::new));

        assertThat(node.member(OWNER).instances()).hasSize(Limits.INSTANCES);
        assertThat(node.rejections).containsExactly(DropReason.INVALID_INSTANCE);
    }

    @Test
    void theMemoryEstimateCountsTheEntriesOfEachKindOfRecord() {
        SortedMap<String, String> entries = new TreeMap<>();
        IntStream.range(0, 200).forEach(i -> entries.put("" + i, ""));
        Instance instance = own("a").withMetadata(entries);

        assertThat(List.of(
                        record(RecordCodec.LABELS, 0, new RecordCodec.Labels(entries)),
                        record(RecordCodec.INSTANCE, 0, instance)))
                .allMatch(it -> RecordCodec.HINTS.decodedBytes(it) > 200 * 150);
    }

    private void announce(List<Instance> own) {
        receive(node, encoder.encode(own, List.of()).toArray(MetadataRecord[]::new));
    }

    private void receive(TestNode receiver, MetadataRecord... records) {
        MemberMetadata metadata = new MemberMetadata(++version, WireVersions.CURRENT, List.of(records));
        receiver.receive(OWNER, metadata.toRumor(OWNER));
    }

    private static MetadataRecord record(int kind, int number, Object value) {
        return RecordCodec.encode(new RecordKey(kind, number), value);
    }

    private static MetadataRecord garbage(int kind, int content) {
        return new MetadataRecord(new RecordKey(kind, 0), new byte[] {(byte) content}, null);
    }

    private static Instance own(String id) {
        return Instance.of("db", id, "10.9.0.1", 5432);
    }
}
