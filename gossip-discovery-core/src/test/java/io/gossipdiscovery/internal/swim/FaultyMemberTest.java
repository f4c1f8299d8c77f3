package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member that spreads false rumors, by mistake or on purpose, does no lasting harm. */
class FaultyMemberTest {
    private static final NodeId A = nodeId(1, 100);
    private static final NodeId B = nodeId(2, 100);
    private static final NodeId C = nodeId(3, 100);
    private static final NodeId D = nodeId(4, 100);
    private static final NodeId FAULTY = nodeId(5, 100);
    private static final NodeId NEWCOMER = nodeId(6, 100);

    private final TestCluster cluster = TestCluster.of(A, B, C, D, FAULTY);

    /** Rumors about B with the highest generation. B cannot take a higher one to refute them. */
    static Stream<Rumor> irrefutable() {
        NodeId highest = nodeId(2, NodeId.MAX_GENERATION);
        return Stream.of(
                new Rumor.Dead(highest, 1, C, 0, NO_REPLY, null),
                new Rumor.Left(highest, 1, 0),
                new Rumor.Alive(highest, 1),
                TestNode.metadata(highest, 1, "stolen"));
    }

    @ParameterizedTest
    @MethodSource("irrefutable")
    void aMemberReturnsSoonAfterARumorThatItCannotRefute(Rumor rumor) {
        cluster.send(FAULTY, A, List.of(rumor));
        assertThat(cluster.nodesThatKnow(B)).isLessThan(4);
        cluster.run(15);
        assertThat(cluster.nodesThatKnow(B)).isEqualTo(4);
    }

    @Test
    @Tag("slow")
    void inventedMembersHideNeitherACrashNorANewcomer() {
        cluster.run(10); // so that all have probed each other
        invent(MemberList.CAPACITY);
        cluster.crash(D);
        cluster.start(NEWCOMER, A);
        cluster.run(20);
        assertThat(cluster.nodesThatKnow(D)).isZero();
        assertThat(cluster.nodesThatKnow(NEWCOMER)).isEqualTo(4);
    }

    /** With metadata, they look like many nodes that start together. */
    @Test
    void inventedMembersWithMetadataHideNeitherACrashNorANewcomer() {
        cluster.run(10); // so that all have probed each other
        cluster.send(
                FAULTY,
                A,
                IntStream.range(0, 1_000)
                        .mapToObj(i -> TestNode.metadata(nodeId(1_000 + i, 100), 1, "invented"))
                        .toList());
        cluster.crash(D);
        cluster.start(NEWCOMER, A);

        cluster.run(20);

        assertThat(cluster.nodesThatKnow(D)).isZero();
        assertThat(cluster.nodesThatKnow(NEWCOMER)).isEqualTo(4);
    }

    @Test
    void inventedMembersAreRemoved() {
        invent(1_000);
        assertThat(cluster.knownMembers()).isEqualTo(1_005);
        cluster.run(60);
        assertThat(cluster.knownMembers()).isEqualTo(5);
    }

    private void invent(int count) {
        cluster.send(
                FAULTY,
                A,
                IntStream.range(0, count)
                        .mapToObj(i -> new Rumor.Alive(nodeId(1_000 + i, 100), 1))
                        .toList());
    }
}
