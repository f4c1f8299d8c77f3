package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.MILLI;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The failure detector of the SWIM paper (Das, Gupta, Motivala 2002), one test for each sentence.
 * Section 3.1 describes the probe, and 4.3 the choice of its target. Where we deviate, the test
 * states what we do, and {@code docs/internals/protocol.md} explains why.
 */
class SwimPaperTest {
    private static final NodeId A = nodeId(2, 1);
    private static final NodeId B = nodeId(3, 1);
    private static final NodeId C = nodeId(4, 1);
    private static final NodeId D = nodeId(5, 1);
    private static final NodeId E = nodeId(6, 1);

    @Test
    @DisplayName("SWIM 3.1: in each protocol period one member is probed")
    void oneMemberIsProbedInEachPeriod() {
        TestNode node = TestNode.withMembers(A, B, C);
        node.runWithReplies(1_000);
        assertThat(sequences(node.runWithReplies(10_000))).hasSize(10);
    }

    @Test
    @DisplayName("SWIM 3.1: a ping is answered with an ack of the same sequence")
    void aPingIsAnswered() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, new Message.Ping(77, 0, 0));
        assertThat(node.takeSent(Message.Ack.class)).singleElement().returns(77L, Message.Ack::sequence);
    }

    @Test
    @DisplayName("SWIM 3.1: an ack answers only the probe with its sequence")
    void anAckAnswersOnlyTheProbeWithItsSequence() {
        TestNode node = TestNode.withMembers(A);
        node.run(1_000);
        long sequence = node.takeSent(Message.Ping.class).get(0).sequence();
        node.receive(A, new Message.Ack(sequence + 1, 0, 0));
        node.run(900);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    @DisplayName("SWIM 3.1: helpers are asked only after the timeout")
    void helpersAreAskedOnlyAfterTheTimeout() {
        TestNode node = TestNode.withMembers(A, B);
        runToFirstPing(node);
        node.sent.clear();
        node.run(198);
        assertThat(node.takeSent(Message.PingRequest.class)).isEmpty();
        node.run(3);
        assertThat(node.takeSent(Message.PingRequest.class)).isNotEmpty();
    }

    @Test
    @DisplayName("SWIM 3.1: k random members are asked for help, and never the target itself")
    void randomHelpersAreAsked() {
        TestNode node = TestNode.withMembers(A, B, C, D, E);
        runToFirstPing(node);
        node.sent.clear();
        node.run(201);
        List<TestNode.Sent> requests = node.sent.stream()
                .filter(s -> s.message() instanceof Message.PingRequest)
                .toList();
        NodeId target = ((Message.PingRequest) requests.get(0).message()).target();
        assertThat(requests).extracting(TestNode.Sent::to).hasSize(3).doesNotHaveDuplicates();
        assertThat(requests).extracting(TestNode.Sent::to).doesNotContain(target.address());
    }

    @Test
    @DisplayName("SWIM 3.1: a helper pings the target and forwards the ack")
    void aHelperForwardsTheAck() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(A, new Message.PingRequest(5, B));
        Message.Ping relayed = node.takeSent(Message.Ping.class).get(0);
        node.receive(B, new Message.Ack(relayed.sequence(), 0, 0));
        assertThat(node.sent).anySatisfy(s -> {
            assertThat(s.to()).isEqualTo(A.address());
            assertThat(s.message()).isInstanceOf(Message.Ack.class);
            assertThat(((Message.Ack) s.message()).sequence()).isEqualTo(5);
        });
    }

    @Test
    @DisplayName("SWIM 3.1: one forwarded ack is enough")
    void oneForwardedAckIsEnough() {
        TestNode node = TestNode.withMembers(A, B);
        NodeId target = runToFirstPing(node);
        NodeId helper = target.equals(A) ? B : A;
        long sequence = node.takeSent(Message.Ping.class).get(0).sequence();
        node.run(300);
        node.receive(helper, new Message.Ack(sequence, 0, 0));
        node.run(400);
        assertThat(node.member(target).status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    @DisplayName("SWIM 3.1: (deviates: three pings, one per timeout, and helpers are asked twice)")
    void aMemberThatDoesNotReplyIsPingedThreeTimes() {
        TestNode node = TestNode.withMembers(A, B);
        runToFirstPing(node);
        node.sent.clear();
        node.run(599);
        List<TestNode.Sent> packets = List.copyOf(node.sent);
        assertThat(packets)
                .filteredOn(s -> s.message() instanceof Message.Ping && s.transport() == TransportKind.UDP)
                .hasSize(2);
        assertThat(packets)
                .filteredOn(s -> s.message() instanceof Message.PingRequest)
                .hasSize(2);
        assertThat(packets)
                .filteredOn(s -> s.message() instanceof Message.Ping && s.transport() == TransportKind.TCP)
                .hasSize(1);
    }

    @Test
    @DisplayName("SWIM 3.1: (deviates: a probe fails after three timeouts, not at the end of the" + " period)")
    void aProbeFailsAfterThreeTimeouts() {
        TestNode node = TestNode.withMembers(A, B);
        NodeId target = runToFirstPing(node);
        node.run(598);
        assertThat(node.member(target).status()).isEqualTo(MemberStatus.ALIVE);
        node.run(3);
        assertThat(node.member(target).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    @DisplayName("SWIM 4.3: every member is probed once in each round")
    void everyMemberIsProbedOnceInEachRound() {
        NodeId[] members = members(10);
        TestNode node = TestNode.withMembers(members);
        List<NodeId> probed = probedMembers(node, 50);
        // The first round began before all members were known.
        for (int round = 1; round < 5; round++) {
            assertThat(new HashSet<>(probed.subList(10 * round, 10 * round + 10)))
                    .hasSize(10);
        }
    }

    @Test
    @DisplayName("SWIM 4.3: the list is shuffled after each round")
    void theListIsShuffledAfterEachRound() {
        List<NodeId> probed = probedMembers(TestNode.withMembers(members(10)), 40);
        Set<List<NodeId>> rounds = new HashSet<>();
        for (int round = 1; round < 4; round++) {
            rounds.add(List.copyOf(probed.subList(10 * round, 10 * round + 10)));
        }
        assertThat(rounds).hasSize(3);
    }

    @Test
    @DisplayName("SWIM 4.3: two probes of a member are at most 2n - 1 periods apart")
    void twoProbesOfAMemberAreAtMostTwoRoundsApart() {
        List<NodeId> probed = probedMembers(TestNode.withMembers(members(7)), 210);
        for (NodeId member : members(7)) {
            int last = 0;
            for (int i = 7; i < probed.size(); i++) {
                if (probed.get(i).equals(member)) {
                    assertThat(i - last).isLessThanOrEqualTo(last == 0 ? 2 * 7 : 2 * 7 - 1);
                    last = i;
                }
            }
        }
    }

    private static NodeId[] members(int count) {
        NodeId[] members = new NodeId[count];
        for (int i = 0; i < count; i++) {
            members[i] = nodeId(i + 2, 1);
        }
        return members;
    }

    /** Runs to the millisecond of the first ping. Returns its target. */
    private static NodeId runToFirstPing(TestNode node) {
        while (node.sent.stream().noneMatch(s -> s.message() instanceof Message.Ping)) {
            node.now += MILLI;
            node.swim.advance(node.now);
        }
        return node.sent.stream()
                .filter(s -> s.message() instanceof Message.Ping)
                .map(s -> new NodeId(s.to(), s.targetGeneration()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the targets of all probes in this number of periods. */
    private static List<NodeId> probedMembers(TestNode node, int periods) {
        List<NodeId> probed = new ArrayList<>();
        for (TestNode.Sent sent : node.runWithReplies(periods * 1_000L)) {
            if (sent.message() instanceof Message.Ping) {
                probed.add(new NodeId(sent.to(), sent.targetGeneration()));
            }
        }
        assertThat(probed).hasSize(periods);
        return probed;
    }

    private static Set<Long> sequences(List<TestNode.Sent> packets) {
        Set<Long> sequences = new HashSet<>();
        for (TestNode.Sent sent : packets) {
            if (sent.message() instanceof Message.Ping ping) {
                sequences.add(ping.sequence());
            }
        }
        return sequences;
    }
}
