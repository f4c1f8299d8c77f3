package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.config.Setting.LIFELINES;
import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Idle TCP connections to three neighbours. If one breaks, the node probes that neighbour at once.
 */
class LifelinesTest {
    private static final NodeId A = nodeId(2, 100);
    private static final NodeId B = nodeId(3, 100);
    private static final NodeId C = nodeId(4, 100);
    private static final NodeId[] TEN =
            IntStream.range(2, 12).mapToObj(i -> nodeId(i, 100)).toArray(NodeId[]::new);

    @Test
    void inASmallClusterEachMemberHasALifeline() {
        TestNode node = withLifelines(A, B, C);
        assertThat(node.lifelines)
                .extracting(TestNode.Sent::to)
                .containsExactlyInAnyOrder(A.address(), B.address(), C.address());
        assertThat(node.lifelines).allSatisfy(line -> {
            assertThat(line.message()).isInstanceOf(Message.Ping.class);
            assertThat(line.targetGeneration()).isEqualTo(100);
        });
    }

    @Test
    void inALargeClusterThreeNeighboursHaveLifelines() {
        TestNode node = withLifelines(TEN);
        assertThat(node.lifelines).hasSize(3);
        Address first = node.lifelines.get(0).to();
        NodeId neighbour = List.of(TEN).stream()
                .filter(n -> n.address().equals(first))
                .findAny()
                .get();
        node.receive(A.equals(neighbour) ? B : A, new Rumor.Left(neighbour, 1, 0));
        node.run(300);
        assertThat(node.lifelines).hasSize(3);
        assertThat(node.lifelines).noneMatch(line -> line.to().equals(first));
    }

    @Test
    void lifelinesCanBeTurnedOff() {
        NodeConfig lan = NodeConfig.lan();
        TestNode node = new TestNode(lan.with(LIFELINES, 0));
        node.receive(A, new Rumor.Alive(A, 1));
        node.run(10_000);
        assertThat(node.lifelines).isEmpty();
    }

    @Test
    void aBrokenLifelineStartsAProbeByUdpAndTcp() {
        TestNode node = withLifelines(A, B, C);
        answerLifeline(node, A);
        node.sent.clear();
        node.swim.tcpChanged(node.now, A.address(), TcpOutcome.LIFELINE_BROKEN);
        assertThat(node.sent)
                .filteredOn(s -> s.message() instanceof Message.Ping)
                .extracting(TestNode.Sent::transport)
                .containsExactlyInAnyOrder(TransportKind.UDP, TransportKind.TCP);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void aRefusalAfterAWorkingLifelineIsEvidence() {
        TestNode node = withLifelines(A, B, C);
        answerLifeline(node, A);
        node.swim.tcpChanged(node.now, A.address(), TcpOutcome.LIFELINE_BROKEN);
        node.tcpRefused(A);
        node.run(41);
        node.run(20);
        assertThat(node.sentRumors(Rumor.Suspect.class))
                .contains(new Rumor.Suspect(A, 1, SELF, FailureEvidence.CONNECTION_REFUSED));
    }

    @Test
    void aRefusedLifelineIsNoEvidenceUnlessOneWorkedBefore() {
        TestNode node = withLifelines(A, B, C);
        node.swim.tcpChanged(node.now, A.address(), TcpOutcome.LIFELINE_BROKEN);
        node.tcpRefused(A);
        node.run(41);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void aBreakWithoutALifelineIsIgnored() {
        TestNode node = withLifelines(A, B, C);
        answerLifeline(node, A);
        node.swim.tcpChanged(node.now, A.address(), TcpOutcome.LIFELINE_BROKEN);
        for (Message.Ping ping : node.takeSent(Message.Ping.class)) {
            node.receive(A, new Message.Ack(ping.sequence(), 0, 0));
        }
        node.sent.clear();
        node.swim.tcpChanged(node.now, A.address(), TcpOutcome.LIFELINE_BROKEN);
        node.swim.tcpChanged(node.now, nodeId(9, 1).address(), TcpOutcome.LIFELINE_BROKEN);
        assertThat(node.sent).isEmpty();
    }

    @Test
    void aMemberThatLeftIsNotProbedWhenItsLifelineCloses() {
        TestNode node = withLifelines(A, B, C);
        answerLifeline(node, A);
        node.receive(A, new Rumor.Left(A, 1, 0));
        node.sent.clear();
        node.swim.tcpChanged(node.now, A.address(), TcpOutcome.LIFELINE_BROKEN);
        assertThat(node.takeSent(Message.Ping.class)).isEmpty();
    }

    @Test
    void aBrokenLifelineIsOpenedAgainAfterTenSeconds() {
        TestNode node = withLifelines(A, B, C);
        node.lifelines.clear();
        node.swim.tcpChanged(node.now, A.address(), TcpOutcome.LIFELINE_BROKEN);
        node.runWithReplies(9_900);
        assertThat(node.lifelines).isEmpty();
        node.runWithReplies(200);
        assertThat(node.lifelines).singleElement().returns(A.address(), TestNode.Sent::to);
    }

    @Test
    void lifelinesThatKeepFailingAreOpenedOnlyEveryTenSeconds() {
        TestNode node = withLifelines(A, B, C);
        int opened = 0;

        for (int millis = 0; millis < 300_000; millis += 10) {
            // One fails after the other, as with different round-trip times.
            if (!node.lifelines.isEmpty()) {
                node.swim.tcpChanged(node.now, node.lifelines.remove(0).to(), TcpOutcome.LIFELINE_BROKEN);
                opened++;
            }
            node.runWithReplies(10);
        }

        assertThat(opened).isEqualTo(3 * 30);
    }

    @Test
    void aRestartedMemberGetsANewLifeline() {
        TestNode node = withLifelines(A, B, C);
        NodeId restarted = nodeId(2, 101);
        node.receive(B, new Rumor.Alive(restarted, 1));
        node.run(300);
        assertThat(node.lifelines)
                .filteredOn(line -> line.to().equals(A.address()))
                .singleElement()
                .returns(101L, TestNode.Sent::targetGeneration);
    }

    @Test
    void aLeavingNodeInformsItsWatchersFirstAndClosesItsLifelines() {
        TestNode node = withLifelines(TEN);
        node.sent.clear();
        node.swim.leave(node.now, 0);
        assertThat(node.sent).hasSize(3);
        assertThat(node.sentRumors(Rumor.Left.class)).hasSize(3);
        assertThat(node.sent).allMatch(s -> new Neighbours(idOf(s.to())).contains(SELF), "has a lifeline to this node");
        node.receive(A, new Rumor.Alive(nodeId(12, 100), 1));
        node.run(300);
        assertThat(node.lifelines).isEmpty();
    }

    /** Returns a node that has opened its lifelines to these members. */
    private static TestNode withLifelines(NodeId... members) {
        TestNode node = TestNode.withMembers(members);
        node.run(251);
        return node;
    }

    private static void answerLifeline(TestNode node, NodeId member) {
        node.lifelines.stream()
                .filter(line -> line.to().equals(member.address()))
                .map(line -> ((Message.Ping) line.message()).sequence())
                .forEach(sequence -> node.receiveByTcp(member, new Message.Ack(sequence, 0, 0)));
    }

    private static NodeId idOf(Address address) {
        return List.of(TEN).stream()
                .filter(n -> n.address().equals(address))
                .findAny()
                .get();
    }

    /** Calculates independently which three neighbours a node has lifelines to. */
    private record Neighbours(NodeId owner) {
        boolean contains(NodeId wanted) {
            boolean withSelf = wanted.equals(SELF);
            return IntStream.rangeClosed(withSelf ? 1 : 2, 11)
                    .mapToObj(i -> nodeId(i, 100))
                    .filter(n -> !n.address().equals(owner.address()))
                    .sorted((a, b) -> Long.compareUnsigned(distance(a), distance(b)))
                    .limit(3)
                    .anyMatch(n -> n.address().equals(wanted.address()));
        }

        private long distance(NodeId other) {
            return place(other) - place(owner);
        }

        private static long place(NodeId node) {
            return WireFormat.mix(TrackedMember.hash(node.address()));
        }
    }
}
