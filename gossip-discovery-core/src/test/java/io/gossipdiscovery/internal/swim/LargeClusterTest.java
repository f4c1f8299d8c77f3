package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestContext.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither the size of a cluster nor news in it makes a probe wait longer. */
class LargeClusterTest {
    private static final NodeId A = nodeId(2, 100);

    @ParameterizedTest
    @ValueSource(ints = {500, 1024, 5000})
    void afterAChangeAProbeTakesAsLongAsEver(int members) {
        TestNode node = TestNode.withMembers(A);
        for (int i = 0; i < members; i++) {
            node.receive(A, new Rumor.Alive(nodeId(100 + i, 100), 1));
        }

        node.swim.checkNow(node.now, A.address());

        node.run(550);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
        node.run(100);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @ParameterizedTest
    @CsvSource({"400, 30, false", "1000, 90, true", "1100, 300, false"})
    void aRolloutIsGossipedIfItsStartsDoNotAskAllMembers(int members, int starts, boolean isGossiped) {
        TestNode node = TestNode.withMembers(A);
        IntStream.range(0, members).forEach(it -> join(node, nodeId(100 + it, 100)));
        node.runWithReplies(31_000); // until the cluster no longer counts as growing

        IntStream.range(0, starts).forEach(it -> join(node, nodeId(5000 + it, 100)));
        node.sent.clear();
        node.run(100);

        NodeId last = nodeId(5000 + starts - 1, 100);
        assertThat(node.sentRumors(Rumor.Alive.class).contains(new Rumor.Alive(last, 1)))
                .isEqualTo(isGossiped);
    }

    private static void join(TestNode node, NodeId member) {
        node.receive(A, new Rumor.Alive(member, 1));
        node.receive(A, TestNode.metadata(member, 1, "service"));
    }
}
