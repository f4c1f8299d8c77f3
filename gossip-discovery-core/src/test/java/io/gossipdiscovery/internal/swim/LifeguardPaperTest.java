package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.config.Setting.HEALTH_CEILING;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.swim.TestNode.MILLI;
import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Lifeguard (Dadgar, Phillips, Currey 2018), one test for each sentence of section IV. {@link
 * SuspicionTest} covers the formula of IV-B, and {@link LocalHealthTest} the range of the counter.
 */
class LifeguardPaperTest {
    private static final NodeId A = nodeId(2, 1);
    private static final NodeId B = nodeId(3, 1);
    private static final NodeId C = nodeId(4, 1);

    @Test
    @DisplayName("Lifeguard IV-A: a probe that is answered lowers the counter by one")
    void anAnsweredProbeLowersTheCounter() {
        TestNode node = withLocalHealth(2, A, B);
        node.runWithReplies(4_000);
        assertThat(node.healthScores).startsWith(1, 2).contains(1).endsWith(0);
    }

    @Test
    @DisplayName("Lifeguard IV-A: having to refute raises the counter by one")
    void havingToRefuteRaisesTheCounter() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, new Rumor.Suspect(SELF, 1, A, NO_REPLY));
        assertThat(node.swim.localHealth()).isEqualTo(1);
    }

    @Test
    @DisplayName("Lifeguard IV-A: a repeated suspicion that was refuted already raises nothing")
    void aSuspicionThatWasRefutedRaisesNothing() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(A, new Rumor.Suspect(SELF, 1, A, NO_REPLY));
        node.receive(B, new Rumor.Suspect(SELF, 1, B, NO_REPLY));
        assertThat(node.swim.localHealth()).isEqualTo(1);
    }

    @Test
    @DisplayName("Lifeguard IV-A: missing nacks raise the counter"
            + " (deviates: by one for each probe, not for each missing nack)")
    void missingNacksRaiseTheCounter() {
        TestNode node = TestNode.withMembers(A, B, C);
        node.run(1_700);
        assertThat(node.member(firstProbed(node)).status()).isEqualTo(MemberStatus.SUSPECT);
        assertThat(node.swim.localHealth()).isEqualTo(1);
    }

    @Test
    @DisplayName("Lifeguard IV-A: (deviates: a failed probe raises nothing if all helpers sent" + " nacks)")
    void aFailedProbeWithAllNacksRaisesNothing() {
        TestNode node = TestNode.withMembers(A, B, C);
        List<TestNode.Sent> all = new ArrayList<>();
        for (int i = 0; i < 1_700; i++) {
            node.sent.clear();
            node.run(1);
            all.addAll(node.sent);
            for (TestNode.Sent sent : List.copyOf(node.sent)) {
                if (sent.message() instanceof Message.PingRequest request) {
                    NodeId helper = new NodeId(sent.to(), sent.targetGeneration());
                    node.receive(helper, new Message.Nack(request.sequence()));
                }
            }
        }
        assertThat(all).anyMatch(s -> s.message() instanceof Message.PingRequest);
        assertThat(node.members()).anyMatch(m -> m.status() == MemberStatus.SUSPECT);
        assertThat(node.swim.localHealth()).isZero();
    }

    @Test
    @DisplayName("Lifeguard IV-A: if no helper could be asked, a failed probe raises the counter")
    void aFailedProbeWithoutHelpersRaisesTheCounter() {
        TestNode node = TestNode.withMembers(A);
        node.run(1_700);
        assertThat(node.swim.localHealth()).isEqualTo(1);
    }

    @Test
    @DisplayName("Lifeguard IV-A: the probe interval is stretched by the counter plus one")
    void theProbeIntervalIsStretched() {
        TestNode node = withLocalHealth(3, A, B, C);
        List<Long> times = firstPings(node, 2);
        assertThat(times.get(1) - times.get(0)).isEqualTo(4_000 * MILLI);
    }

    @Test
    @DisplayName("Lifeguard IV-A: the probe timeout is stretched by the counter plus one")
    void theProbeTimeoutIsStretched() {
        TestNode node = withLocalHealth(2, A);
        long first = firstPings(node, 1).get(0);
        node.sent.clear();
        while (node.takeSent(Message.Ping.class).isEmpty()) {
            node.now += MILLI;
            node.swim.advance(node.now);
        }
        assertThat(node.now - first).isEqualTo(3 * 200 * MILLI);
    }

    @Test
    @DisplayName("Lifeguard IV-A: a helper that gets no reply sends a nack at 80 % of the timeout")
    void aHelperWithoutAReplySendsANack() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(A, new Message.PingRequest(5, B));
        node.run(159);
        assertThat(node.takeSent(Message.Nack.class)).isEmpty();
        node.run(1);
        assertThat(node.takeSent(Message.Nack.class)).singleElement().returns(5L, Message.Nack::sequence);
    }

    @Test
    @DisplayName("Lifeguard IV-A: a helper that forwarded an ack sends no nack")
    void aHelperThatForwardedAnAckSendsNoNack() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(A, new Message.PingRequest(5, B));
        node.receive(B, new Message.Ack(node.takeSent(Message.Ping.class).get(0).sequence(), 0, 0));
        node.run(500);
        assertThat(node.takeSent(Message.Nack.class)).isEmpty();
    }

    @Test
    @DisplayName("Lifeguard IV-A: a nack does not clear the target: it becomes suspect")
    void aNackDoesNotClearTheTarget() {
        TestNode node = TestNode.withMembers(A, B);
        while (node.sent.stream().noneMatch(s -> s.message() instanceof Message.PingRequest)) {
            node.run(1);
        }
        NodeId target = firstProbed(node);
        long sequence = node.takeSent(Message.PingRequest.class).get(0).sequence();
        node.receive(target.equals(A) ? B : A, new Message.Nack(sequence));
        node.run(500);
        assertThat(node.member(target).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    @DisplayName("Lifeguard IV-B: with one reporter, the suspect has the maximum timeout to refute"
            + " (deviates: three times the minimum by default, not six)")
    void oneReporterLeavesTheMaximumTimeout() {
        TestNode node = suspectedBy(1);
        node.run(5_900);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        node.run(1_000);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    @DisplayName("Lifeguard IV-B: K more reporters shorten the timeout to the minimum"
            + " (deviates: 2 s by default for any cluster size)")
    void moreReportersShortenTheTimeoutToTheMinimum() {
        TestNode node = suspectedBy(4);
        node.run(1_900);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        node.run(1_000);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    @DisplayName("Lifeguard IV-B: each reporter counts once")
    void eachReporterCountsOnce() {
        TestNode node = suspectedBy(1);
        for (int i = 0; i < 5; i++) {
            node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        }
        node.run(5_900);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    @DisplayName("Lifeguard IV-B: the first K independent suspicions are passed on")
    void theFirstIndependentSuspicionsArePassedOn() {
        TestNode node = suspectedBy(1);
        for (int reporter = 4; reporter <= 7; reporter++) {
            node.sent.clear();
            node.receive(B, new Rumor.Suspect(A, 1, nodeId(reporter, 1), NO_REPLY));
            node.run(16);
            boolean isAmongTheFirst = reporter < 7; // B, then 4, 5 and 6
            assertThat(node.sent.stream().anyMatch(hasSuspicionFrom(nodeId(reporter, 1))))
                    .as("reporter %s", reporter)
                    .isEqualTo(isAmongTheFirst);
        }
    }

    @Test
    @DisplayName("Lifeguard IV-B: a repeated suspicion from one reporter is not passed on")
    void aRepeatedSuspicionIsNotPassedOn() {
        TestNode node = suspectedBy(1);
        node.run(600);
        node.sent.clear();
        node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        node.run(50);
        assertThat(node.sent).filteredOn(hasSuspicionFrom(B)).allMatch(s -> s.to().equals(A.address()));
    }

    @Test
    @DisplayName("Lifeguard IV-C: a packet to a suspect starts with the suspicion")
    void aPacketToASuspectStartsWithTheSuspicion() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        node.receive(B, new Rumor.Alive(C, 1));
        node.sent.clear();
        node.receive(A, new Message.Ping(1, 0, 0));
        assertThat(node.sent.get(0).to()).isEqualTo(A.address());
        assertThat(node.sent.get(0).rumors().get(0)).isEqualTo(new Rumor.Suspect(A, 1, B, NO_REPLY));
    }

    @Test
    @DisplayName("Lifeguard IV-C: a suspect is informed even if the rumor is not gossiped any more")
    void aSuspectIsInformedEvenIfTheRumorIsOld() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        node.runWithReplies(20_000);
        node.receive(A, new Message.Ping(1, node.swim.viewHash(), 0));
        assertThat(node.sentRumors(Rumor.Suspect.class)).containsExactly(new Rumor.Suspect(A, 1, B, NO_REPLY));
    }

    /** Returns a node with this local health score: it refuted as many suspicions. */
    private static TestNode withLocalHealth(int score, NodeId... members) {
        TestNode node = TestNode.withMembers(members);
        for (int i = 1; i <= score; i++) {
            node.receive(members[0], new Rumor.Suspect(SELF, i, members[0], NO_REPLY));
        }
        assertThat(node.swim.localHealth()).isEqualTo(score);
        node.sent.clear();
        return node;
    }

    /**
     * Returns a node that received suspicions of A from this number of reporters. Its own probes
     * are rare.
     */
    private static TestNode suspectedBy(int reporters) {
        NodeId[] members = new NodeId[9];
        for (int i = 0; i < members.length; i++) {
            members[i] = nodeId(i + 2, 1);
        }
        NodeConfig rareProbes = NodeConfig.lan()
                .with(PROBE_INTERVAL, Duration.ofMinutes(1))
                .with(PROBE_TIMEOUT, Duration.ofMillis(200))
                .with(HEALTH_CEILING, 1);
        TestNode node = new TestNode(rareProbes);
        for (NodeId member : members) {
            node.receive(member, new Rumor.Alive(member, 1));
        }
        for (int i = 0; i < reporters; i++) {
            node.receive(B, new Rumor.Suspect(A, 1, nodeId(3 + i, 1), NO_REPLY));
        }
        node.sent.clear();
        return node;
    }

    private static Predicate<TestNode.Sent> hasSuspicionFrom(NodeId reporter) {
        return sent -> sent.rumors().stream()
                .filter(Rumor.Suspect.class::isInstance)
                .anyMatch(rumor -> ((Rumor.Suspect) rumor).reporter().equals(reporter));
    }

    private static NodeId firstProbed(TestNode node) {
        return node.sent.stream()
                .filter(s -> s.message() instanceof Message.Ping)
                .map(s -> new NodeId(s.to(), s.targetGeneration()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the start times of the first probes. Further pings of a probe do not count. */
    private static List<Long> firstPings(TestNode node, int count) {
        List<Long> times = new ArrayList<>();
        List<Long> sequences = new ArrayList<>();
        while (times.size() < count) {
            node.sent.clear();
            node.now += MILLI;
            node.swim.advance(node.now);
            for (Message.Ping ping : node.takeSent(Message.Ping.class)) {
                if (!sequences.contains(ping.sequence())) {
                    sequences.add(ping.sequence());
                    times.add(node.now);
                }
            }
        }
        return times;
    }
}
