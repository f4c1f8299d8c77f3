package io.gossipdiscovery.internal.swim.gossip;

import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.internal.swim.TestNode.MILLI;
import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Visibility;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How a node learns which members have its metadata. */
class PropagationTest {
    /** Equal to {@code PropagationTracker.MAX_WAITS}. */
    private static final int MAX_WAITS = 1024;

    private static final NodeId A = nodeId(2, 100);
    private static final NodeId B = nodeId(3, 100);
    private static final NodeId C = nodeId(4, 100);
    private static final long TIMEOUT_NANOS = 60_000 * MILLI;

    @Test
    void aNodeWithoutPeersDoesNotWait() {
        TestNode node = new TestNode(NodeConfig.lan());
        awaitVisible(node, 1, 1.0);
        assertThat(node.endedWaits).containsEntry(1L, new Visibility(0, 0));
    }

    @Test
    void membersGetTheMetadataAtOnceAndTheirAcksEndTheWait() {
        TestNode node = withService(A, B);
        awaitVisible(node, 7, 1.0);
        node.run(0);
        assertThat(pingedMembers(node)).containsExactlyInAnyOrder(A, B);
        assertThat(node.sentRumors(Rumor.Metadata.class))
                .extracting(Rumor.Metadata::about)
                .containsOnly(SELF);
        confirm(node, A, 2);
        assertThat(node.endedWaits).isEmpty();
        confirm(node, B, 2);
        assertThat(node.endedWaits).containsExactly(entry(7, 2, 2));
    }

    @Test
    void anAckForAnOlderVersionDoesNotCount() {
        TestNode node = withService(A);
        awaitVisible(node, 1, 1.0);
        confirm(node, A, 1);
        assertThat(node.endedWaits).isEmpty();
    }

    @Test
    void anAckForAVersionThatWasNeverSentDoesNotCount() {
        TestNode node = withService(A);
        awaitVisible(node, 1, 1.0);
        confirm(node, A, 3);
        assertThat(node.endedWaits).isEmpty();
    }

    @Test
    void anAckFromAnUnknownNodeDoesNotCount() {
        TestNode node = withService(A);
        awaitVisible(node, 1, 1.0);
        confirm(node, C, 2);
        confirm(node, nodeId(2, 99), 2);
        assertThat(node.endedWaits).isEmpty();
    }

    @Test
    void anEqualViewHashCounts() {
        TestNode node = withService(A);
        awaitVisible(node, 1, 1.0);
        node.receive(A, new Message.Ping(1, node.swim.viewHash(), 0));
        assertThat(node.endedWaits).containsExactly(entry(1, 1, 1));
    }

    @Test
    void ownMetadataReceivedFromAMemberCounts() {
        TestNode node = withService(A, B);
        awaitVisible(node, 1, 1.0);
        node.receive(A, TestNode.metadata(SELF, 2, "passed-on"));
        node.receive(B, new Rumor.MetadataVersion(SELF, 2));
        assertThat(node.endedWaits).containsExactly(entry(1, 2, 2));
    }

    @Test
    void aWaitForAFractionEndsWhenTheFractionIsReached() {
        TestNode node = withService(A, B, C);
        awaitVisible(node, 1, 0.5);
        confirm(node, A, 2);
        assertThat(node.endedWaits).isEmpty();
        confirm(node, B, 2);
        assertThat(node.endedWaits).containsExactly(entry(1, 2, 3));
    }

    @Test
    void aWaitThatTimesOutReportsWhatWasReached() {
        TestNode node = withService(A, B);
        node.swim.awaitVisible(node.now, 1, 1.0, 400 * MILLI);
        confirm(node, A, 2);
        node.run(399);
        assertThat(node.endedWaits).isEmpty();
        node.run(1);
        assertThat(node.endedWaits).containsExactly(entry(1, 1, 2));
    }

    @Test
    void aMemberThatDoesNotReplyIsAskedLessAndLessOften() {
        TestNode node = withService(A);
        awaitVisible(node, 1, 1.0);
        node.run(2_000);
        // Eight pings from 0 to 700 ms, then at 800, 1000 and 1400 ms. The next is due at 2200 ms.
        assertThat(sentPings(node)).hasSize(11);
    }

    @Test
    void eachRoundAsksALimitedNumberOfMembers() {
        NodeId[] members = IntStream.range(2, 102).mapToObj(i -> nodeId(i, 1)).toArray(NodeId[]::new);
        TestNode node = withService(members);
        awaitVisible(node, 1, 1.0);
        node.run(0);
        assertThat(pingedMembers(node)).hasSize(16);
        node.run(80);
        assertThat(pingedMembers(node)).hasSize(5 * 16);
        node.run(60);
        assertThat(pingedMembers(node)).containsExactlyInAnyOrder(members);
    }

    @Test
    void largeMetadataIsAnnouncedInTheSecondPing() {
        TestNode node = withoutProbes(A);
        node.setInstances(manyInstances());
        awaitVisible(node, 1, 1.0);
        node.run(0);
        assertThat(sentPings(node))
                .singleElement()
                .satisfies(s -> assertThat(ownRumors(s)).isEmpty());
        node.sent.clear();
        node.run(100);
        assertThat(sentPings(node))
                .singleElement()
                .satisfies(s -> assertThat(ownRumors(s)).containsExactly(new Rumor.MetadataVersion(SELF, 2)));
    }

    @Test
    void aWaitDoesNotIncludeMembersThatLeft() {
        TestNode node = withService(A, B);
        awaitVisible(node, 1, 1.0);
        confirm(node, A, 2);
        node.receive(B, new Rumor.Left(B, 1, 0));
        node.run(20);
        assertThat(node.endedWaits).containsExactly(entry(1, 1, 1));
    }

    @Test
    void aWaitIncludesMembersThatJoin() {
        TestNode node = withService(A);
        awaitVisible(node, 1, 1.0);
        node.receive(B, new Rumor.Alive(B, 1));
        confirm(node, A, 2);
        assertThat(node.endedWaits).isEmpty();
        confirm(node, B, 2);
        assertThat(node.endedWaits).containsExactly(entry(1, 2, 2));
    }

    @Test
    void aRestartedMemberMustConfirmAgain() {
        TestNode node = withService(A, B);
        awaitVisible(node, 1, 1.0);
        confirm(node, A, 2);
        NodeId restarted = nodeId(2, 101);
        node.receive(restarted, new Rumor.Alive(restarted, 1));
        confirm(node, B, 2);
        assertThat(node.endedWaits).isEmpty();
        confirm(node, restarted, 2);
        assertThat(node.endedWaits).containsExactly(entry(1, 2, 2));
    }

    @Test
    void aWaitIsForTheVersionAtItsStart() {
        TestNode node = withService(A);
        awaitVisible(node, 1, 1.0);
        node.setInstances(List.of(Instance.of("later", "i", "h", 1)));
        confirm(node, A, 2);
        assertThat(node.endedWaits).containsExactly(entry(1, 1, 1));
    }

    @Test
    void leavingEndsAllWaits() {
        TestNode node = withService(A);
        awaitVisible(node, 1, 1.0);
        node.swim.leave(node.now, 0);
        assertThat(node.endedWaits).containsExactly(entry(1, 0, 1));
        awaitVisible(node, 2, 1.0);
        assertThat(node.endedWaits).containsKey(2L);
    }

    @Test
    void waitsAreLimited() {
        TestNode node = withService(A);
        for (int i = 0; i <= MAX_WAITS; i++) {
            awaitVisible(node, i, 1.0);
        }
        assertThat(node.endedWaits).containsOnlyKeys((long) MAX_WAITS);
    }

    @Test
    void noPingsAreSentWithoutAWait() {
        TestNode node = withService(A);
        awaitVisible(node, 1, 1.0);
        confirm(node, A, 2);
        node.sent.clear();
        node.run(200); // ten rounds
        assertThat(sentPings(node)).isEmpty();
    }

    @Test
    void pingsAndAcksContainTheKnownMetadataVersion() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, TestNode.metadata(A, 5, "service"));
        node.sent.clear();
        node.receive(A, new Message.Ping(1, 0, 0));
        assertThat(node.takeSent(Message.Ack.class).get(0).knownVersion()).isEqualTo(5);
        node.receive(nodeId(2, 101), new Message.Ping(2, 0, 0));
        assertThat(node.takeSent(Message.Ack.class).get(0).knownVersion()).isZero();
        node.swim.checkNow(node.now, A.address());
        assertThat(node.takeSent(Message.Ping.class).get(0).knownVersion()).isEqualTo(5);
    }

    private static TestNode withService(NodeId... members) {
        TestNode node = withoutProbes(members);
        node.setInstances(List.of(Instance.of("service", "i", "h", 1)));
        return node;
    }

    /** Returns a node that probes so rarely that each ping asks for the known metadata version. */
    private static TestNode withoutProbes(NodeId... members) {
        NodeConfig rareProbes = NodeConfig.lan()
                .with(PROBE_INTERVAL, Duration.ofMinutes(1))
                .with(PROBE_TIMEOUT, Duration.ofMillis(200));
        TestNode node = new TestNode(rareProbes);
        for (NodeId member : members) {
            node.receive(member, new Rumor.Alive(member, 1));
        }
        node.sent.clear();
        return node;
    }

    private static void awaitVisible(TestNode node, long wait, double fraction) {
        node.swim.awaitVisible(node.now, wait, fraction, TIMEOUT_NANOS);
    }

    private static void confirm(TestNode node, NodeId member, long version) {
        node.receive(member, new Message.Ack(4711, 0, version));
    }

    private static List<TestNode.Sent> sentPings(TestNode node) {
        return node.sent.stream()
                .filter(s -> s.message() instanceof Message.Ping)
                .toList();
    }

    private static List<Rumor> ownRumors(TestNode.Sent sent) {
        return sent.rumors().stream().filter(r -> r.about().equals(SELF)).toList();
    }

    private static Set<NodeId> pingedMembers(TestNode node) {
        return sentPings(node).stream()
                .map(s -> new NodeId(s.to(), s.targetGeneration()))
                .collect(Collectors.toSet());
    }

    private static Map.Entry<Long, Visibility> entry(long wait, int seen, int members) {
        return Map.entry(wait, new Visibility(seen, members));
    }

    private static List<Instance> manyInstances() {
        return IntStream.range(0, 60)
                .mapToObj(i -> Instance.of("a-service-with-some-name", "instance-" + i, "host", 1))
                .toList();
    }
}
