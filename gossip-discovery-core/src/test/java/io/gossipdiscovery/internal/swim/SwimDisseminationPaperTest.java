package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Dissemination in the SWIM paper, one test for each sentence. Section 3.2 describes what is sent,
 * and 4.1 how it spreads. The simulator tests how fast it spreads.
 */
class SwimDisseminationPaperTest {
    private static final NodeId A = nodeId(2, 1);
    private static final NodeId B = nodeId(3, 1);
    private static final NodeId C = nodeId(4, 1);
    private static final Rumor.Alive RUMOR = new Rumor.Alive(nodeId(99, 1), 1);

    @Test
    @DisplayName("SWIM 3.2: a dead member is not probed any more")
    void deadMembersAreNotProbed() {
        TestNode node = TestNode.withMembers(A, B);
        node.declareDead(A, B);
        node.runWithReplies(1_000);
        assertThat(node.runWithReplies(10_000))
                .filteredOn(s -> s.message() instanceof Message.Ping)
                .filteredOn(s -> s.targetGeneration() == A.generation())
                .extracting(TestNode.Sent::to)
                .containsOnly(B.address());
    }

    @Test
    @DisplayName("SWIM 3.2: a new member is probed")
    void aNewMemberIsProbed() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, new Rumor.Alive(C, 1));
        assertThat(node.runWithReplies(3_000))
                .anyMatch(s -> s.message() instanceof Message.Ping && s.to().equals(C.address()));
    }

    @Test
    @DisplayName("SWIM 3.2: a member that left is not probed any more")
    void membersThatLeftAreNotProbed() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Left(A, 1, 0));
        node.runWithReplies(1_000);
        assertThat(node.runWithReplies(10_000))
                .filteredOn(s -> s.message() instanceof Message.Ping)
                .extracting(TestNode.Sent::to)
                .containsOnly(B.address());
    }

    @Test
    @DisplayName("SWIM 4.1: pings carry rumors")
    void pingsCarryRumors() {
        TestNode node = withoutPendingRumors(A);
        while (node.takeSent(Message.Ping.class).isEmpty()) {
            node.run(1);
        }
        node.run(199); // the second ping is a millisecond away
        node.receive(A, RUMOR);
        node.sent.clear();
        node.run(2);
        assertThat(carriesRumor(node, Message.Ping.class)).isTrue();
    }

    @Test
    @DisplayName("SWIM 4.1: ping requests carry rumors")
    void pingRequestsCarryRumors() {
        TestNode node = withoutPendingRumors(A, B);
        while (node.takeSent(Message.Ping.class).isEmpty()) {
            node.run(1);
        }
        node.run(199);
        node.receive(A, RUMOR);
        node.sent.clear();
        node.run(2);
        assertThat(carriesRumor(node, Message.PingRequest.class)).isTrue();
    }

    @Test
    @DisplayName("SWIM 4.1: acks carry rumors")
    void acksCarryRumors() {
        TestNode node = withoutPendingRumors(A);
        node.receive(A, RUMOR);
        node.sent.clear();
        node.receive(A, new Message.Ping(1, node.swim.viewHash(), 0));
        assertThat(carriesRumor(node, Message.Ack.class)).isTrue();
    }

    @Test
    @DisplayName("SWIM 4.1: new rumors are passed on, like an infection")
    void newRumorsArePassedOn() {
        TestNode node = withoutPendingRumors(A, B, C);
        node.receive(A, RUMOR);
        node.run(200);
        assertThat(node.sent)
                .filteredOn(s -> s.rumors().contains(RUMOR))
                .extracting(TestNode.Sent::to)
                .containsAnyOf(B.address(), C.address());
    }

    @Test
    @DisplayName("SWIM 4.1: (deviates: a node tells its own news to up to 64 members, twice)")
    void ownNewsIsSentToAllMembersTwice() {
        NodeId[] members = {A, B, C, nodeId(5, 1), nodeId(6, 1)};
        TestNode node = withoutPendingRumors(members);
        node.setInstances(List.of(Instance.of("cart", "1", "h", 1)));
        node.run(200);
        for (NodeId member : members) {
            assertThat(node.sent)
                    .filteredOn(s -> s.message() instanceof Message.Announcement)
                    .filteredOn(s -> s.to().equals(member.address()))
                    .hasSize(2);
        }
    }

    @Test
    @DisplayName("SWIM 4.1: known rumors are not passed on")
    void knownRumorsAreNotPassedOn() {
        TestNode node = withoutPendingRumors(A, B, C);
        node.receive(A, new Rumor.Alive(B, 1));
        assertThat(node.runWithReplies(2_000)).allMatch(s -> s.rumors().isEmpty());
    }

    @Test
    @DisplayName("SWIM 4.1: each rumor is sent λ log n times (deviates: ⌈ln n⌉ + 6, a suspicion + 3)")
    void aRumorIsSentALimitedNumberOfTimes() {
        NodeId[] members = new NodeId[28]; // with ourselves and the new member 30; ln 30 = 3.4
        for (int i = 0; i < members.length; i++) {
            members[i] = nodeId(i + 2, 1);
        }
        TestNode node = withoutPendingRumors(members);
        node.receive(members[0], RUMOR);
        List<TestNode.Sent> packets = node.runWithReplies(20_000);
        assertThat(packets).filteredOn(s -> s.rumors().contains(RUMOR)).hasSize(4 + 6);
    }

    @Test
    @DisplayName("SWIM 4.1: (deviates: rumors do not wait for a probe, they also have packets of" + " their own)")
    void rumorsHavePacketsOfTheirOwn() {
        TestNode node = withoutPendingRumors(A, B, C);
        node.receive(A, RUMOR);
        node.sent.clear();
        node.run(16);
        assertThat(carriesRumor(node, Message.Gossip.class)).isTrue();
    }

    @Test
    @DisplayName("SWIM 4.1: if not all rumors fit, those that were sent less often go first")
    void rumorsSentLessOftenGoFirst() {
        TestNode node = withoutPendingRumors(A);
        node.receive(A, new Rumor.Alive(nodeId(98, 1), 1));
        node.receive(A, new Message.Ping(1, node.swim.viewHash(), 0));
        node.receive(A, RUMOR);
        node.sent.clear();
        node.receive(A, new Message.Ping(2, node.swim.viewHash(), 0));
        assertThat(node.sentRumors(Rumor.Alive.class)).containsExactly(RUMOR, new Rumor.Alive(nodeId(98, 1), 1));
    }

    @Test
    @DisplayName("SWIM 4.1: (deviates: a rumor about an unknown member is kept, not ignored)")
    void aSuspicionOfAnUnknownMemberIsKept() {
        TestNode node = withoutPendingRumors(A);
        node.receive(A, new Rumor.Suspect(C, 3, A, NO_REPLY));
        assertThat(node.member(C).status()).isEqualTo(MemberStatus.SUSPECT);
        node.receive(A, new Rumor.Alive(C, 3));
        assertThat(node.member(C).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    /** Returns a node that has no rumors left to send. */
    private static TestNode withoutPendingRumors(NodeId... members) {
        TestNode node = TestNode.withMembers(members);
        for (int i = 0; i < 20; i++) {
            node.runWithReplies(1_000);
        }
        return node;
    }

    private static boolean carriesRumor(TestNode node, Class<? extends Message> kind) {
        return node.sent.stream()
                .anyMatch(s -> kind.isInstance(s.message()) && s.rumors().contains(RUMOR));
    }
}
