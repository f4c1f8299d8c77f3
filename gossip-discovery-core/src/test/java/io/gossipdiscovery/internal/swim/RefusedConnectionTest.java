package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.CONNECTION_REFUSED;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.FROZEN;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A refused connection is evidence that a process is gone. Two reporters prove it. */
class RefusedConnectionTest {
    private static final NodeId A = nodeId(2, 100);
    private static final NodeId B = nodeId(3, 100);
    private static final NodeId C = nodeId(4, 100);
    private static final NodeId D = nodeId(5, 100);

    /** After a refusal, a member has a fifth of the probe timeout of 200 ms to reply by UDP. */
    private static final long UDP_REPLY_MILLIS = 41;

    private final TestNode node = TestNode.withMembers(A, B, C, D);

    @Test
    void aRefusedConnectionMakesAMemberSuspectNotDead() {
        node.tcpAccepted(A);
        probeWithRefusal(A);
        assertThat(node.member(A).status()).as("it may still reply by UDP").isEqualTo(MemberStatus.ALIVE);
        node.run(UDP_REPLY_MILLIS);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        node.run(100);
        assertThat(node.sentRumors(Rumor.Suspect.class)).contains(refusalReport(A, SELF));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void twoReportersOfARefusalDeclareAMemberDeadAtOnce() {
        node.receive(B, refusalReport(A, B));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        node.receive(B, refusalReport(A, B));
        assertThat(node.member(A).status()).as("one reporter twice").isEqualTo(MemberStatus.SUSPECT);
        node.receive(B, refusalReport(A, C));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
        node.run(100);
        assertThat(node.sentRumors(Rumor.Dead.class)).contains(new Rumor.Dead(A, 1, B, 0, CONNECTION_REFUSED, C));
    }

    @Test
    void ourOwnRefusalAndOneReporterDeclareAMemberDead() {
        node.tcpAccepted(A);
        node.receive(B, refusalReport(A, B));
        node.tcpRefused(A);
        node.run(UDP_REPLY_MILLIS);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void inAClusterOfTwoOneRefusalIsEnough() {
        TestNode otherNode = TestNode.withMembers(A);
        otherNode.tcpAccepted(A);
        otherNode.swim.checkNow(otherNode.now, A.address());
        otherNode.tcpRefused(A);
        otherNode.run(UDP_REPLY_MILLIS);
        assertThat(otherNode.member(A).status()).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void inAClusterOfThreeBothOtherNodesMustBeRefused() {
        TestNode otherNode = TestNode.withMembers(A, B);
        otherNode.tcpAccepted(A);
        otherNode.receive(B, refusalReport(A, B));
        assertThat(otherNode.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        otherNode.tcpRefused(A);
        otherNode.run(UDP_REPLY_MILLIS);
        assertThat(otherNode.member(A).status()).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void aDeadRumorWithTwoReportersIsAcceptedAtOnce() {
        node.receive(B, new Rumor.Dead(A, 1, C, 0, CONNECTION_REFUSED, D));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void aDeadRumorWithOneReporterCountsAsASuspicion() {
        node.receive(B, new Rumor.Dead(A, 1, B, 0, CONNECTION_REFUSED, null));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        node.receive(B, new Rumor.Dead(A, 1, B, 0, CONNECTION_REFUSED, B));
        assertThat(node.member(A).status()).as("one reporter named twice").isEqualTo(MemberStatus.SUSPECT);
        node.receive(C, new Rumor.Dead(A, 1, C, 0, CONNECTION_REFUSED, null));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void thisNodeAndTheMemberItselfAreNoCredibleReporters() {
        node.receive(B, new Rumor.Dead(A, 1, SELF, 0, CONNECTION_REFUSED, B));
        assertThat(node.member(A).status()).as("this node never reported it").isEqualTo(MemberStatus.SUSPECT);
        node.receive(B, new Rumor.Dead(C, 1, C, 0, CONNECTION_REFUSED, B));
        assertThat(node.member(C).status()).as("a member cannot report itself").isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void aFrozenMemberIsDeclaredDeadAtOnceAfterTwoRefusals() {
        node.receive(B, new Rumor.Suspect(A, 1, B, FROZEN));
        node.run(3_000);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        node.receive(B, refusalReport(A, B));
        node.receive(B, refusalReport(A, C));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void aHigherIncarnationRefutesRefusalReports() {
        node.receive(B, refusalReport(A, B));
        node.receive(A, new Rumor.Alive(A, 2));
        node.receive(C, refusalReport(A, C));
        assertThat(node.member(A).status())
                .as("the first report no longer counts")
                .isEqualTo(MemberStatus.ALIVE);
        node.receive(C, new Rumor.Dead(A, 2, B, 0, CONNECTION_REFUSED, C));
        node.receive(A, new Rumor.Alive(A, 3));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void aRefusalCountsOnlyIfAConnectionToThatGenerationWorkedBefore() {
        probeWithRefusal(A);
        node.run(UDP_REPLY_MILLIS);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);

        node.tcpAccepted(B);
        NodeId restarted = nodeId(3, 101);
        node.receive(C, new Rumor.Alive(restarted, 1));
        probeWithRefusal(restarted);
        node.run(UDP_REPLY_MILLIS);
        assertThat(node.member(restarted).status()).as("a new generation").isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void aMemberThatRefusesTcpButAnswersByUdpStaysAlive() {
        node.tcpAccepted(A);
        long sequence = probeWithRefusal(A);
        node.receive(A, new Message.Ack(sequence, 0, 0));
        node.run(UDP_REPLY_MILLIS);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void aMemberWithHighLatencyHasTwoRoundTripsToReply() {
        node.tcpAccepted(A);
        node.receive(B, refusalReport(A, B)); // starts a probe by UDP and TCP
        long sequence = node.takeSent(Message.Ping.class).get(0).sequence();
        node.run(90);
        node.tcpRefused(A);
        node.run(100);
        assertThat(node.sentRumors(Rumor.Suspect.class)).doesNotContain(refusalReport(A, SELF));
        node.receive(A, new Message.Ack(sequence, 0, 0));
        node.run(150);
        assertThat(node.sentRumors(Rumor.Suspect.class)).doesNotContain(refusalReport(A, SELF));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void aConnectionAcceptedAfterARefusalCancelsTheRefusal() {
        node.tcpAccepted(A);
        probeWithRefusal(A);
        node.tcpAccepted(A);
        node.run(UDP_REPLY_MILLIS);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
        node.run(1_000);
        assertThat(node.sentRumors(Rumor.Suspect.class)).contains(new Rumor.Suspect(A, 1, SELF, FROZEN));
    }

    @Test
    void aConnectionOpenedBeforeAProbeIsNoEvidence() {
        node.swim.checkNow(node.now, A.address());
        node.tcpAccepted(A); // opened before the probe
        node.run(1_000);
        assertThat(node.sentRumors(Rumor.Suspect.class))
                .contains(new Rumor.Suspect(A, 1, SELF, NO_REPLY))
                .doesNotContain(new Rumor.Suspect(A, 1, SELF, FROZEN));
    }

    @Test
    void aRefusalReportStartsAProbeByUdpAndTcp() {
        node.tcpAccepted(A);
        node.receive(B, refusalReport(A, B));
        assertThat(node.sent)
                .filteredOn(s -> s.message() instanceof Message.Ping)
                .filteredOn(s -> s.to().equals(A.address()))
                .extracting(TestNode.Sent::transport)
                .containsExactlyInAnyOrder(TransportKind.UDP, TransportKind.TCP);
        node.sent.clear();
        node.receive(C, refusalReport(A, B));
        assertThat(node.sent).as("no second probe").isEmpty();
    }

    @Test
    void manyRefusalsCountOnlyAfterOtherMembersAnswered() {
        NodeId[] members = IntStream.range(10, 20).mapToObj(i -> nodeId(i, 1)).toArray(NodeId[]::new);
        TestNode otherNode = TestNode.withMembers(members);
        List<NodeId> refused = List.of(members).subList(0, 6);
        refused.forEach(otherNode::tcpAccepted);
        refused.forEach(member -> otherNode.swim.checkNow(otherNode.now, member.address()));
        refused.forEach(otherNode::tcpRefused);
        otherNode.run(UDP_REPLY_MILLIS);
        assertThat(refused).allMatch(m -> otherNode.member(m).status() == MemberStatus.ALIVE);

        answerAll(otherNode, List.of(members).subList(6, 10));
        otherNode.run(UDP_REPLY_MILLIS);
        assertThat(refused).allMatch(m -> otherNode.member(m).status() == MemberStatus.SUSPECT);
        otherNode.run(50);
        assertThat(otherNode.sentRumors(Rumor.Suspect.class)).contains(refusalReport(refused.get(0), SELF));
    }

    @Test
    void withoutAnyReplyManyRefusalsCountAsNoReply() {
        NodeId[] members = IntStream.range(10, 20).mapToObj(i -> nodeId(i, 1)).toArray(NodeId[]::new);
        TestNode otherNode = TestNode.withMembers(members);
        List.of(members).forEach(otherNode::tcpAccepted);
        List.of(members).forEach(member -> otherNode.swim.checkNow(otherNode.now, member.address()));
        List.of(members).forEach(otherNode::tcpRefused);
        otherNode.run(2_000);
        assertThat(otherNode.member(members[0]).status()).isEqualTo(MemberStatus.SUSPECT);
        assertThat(otherNode.sentRumors(Rumor.Suspect.class)).noneMatch(s -> s.evidence() == CONNECTION_REFUSED);
    }

    /** Lets these members answer their pings. */
    private static void answerAll(TestNode otherNode, List<NodeId> members) {
        for (TestNode.Sent sent : List.copyOf(otherNode.sent)) {
            members.stream()
                    .filter(m -> m.address().equals(sent.to()))
                    .filter(m -> sent.message() instanceof Message.Ping)
                    .forEach(m -> {
                        long sequence = ((Message.Ping) sent.message()).sequence();
                        otherNode.receive(m, new Message.Ack(sequence, 0, 0));
                    });
        }
    }

    /** Probes a member that refuses the connection. Returns the sequence of the ping. */
    private long probeWithRefusal(NodeId member) {
        node.sent.clear();
        node.swim.checkNow(node.now, member.address());
        node.tcpRefused(member);
        return ((Message.Ping) node.sent.get(0).message()).sequence();
    }

    private static Rumor.Suspect refusalReport(NodeId suspect, NodeId reporter) {
        return new Rumor.Suspect(suspect, 1, reporter, CONNECTION_REFUSED);
    }
}
