package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rules that the papers do not have: generations, metadata and joining. */
class SwimTest {
    private static final NodeId A = nodeId(2, 100);
    private static final NodeId B = nodeId(3, 100);

    @Test
    void aPingForAnEarlierGenerationIsAnsweredWithReplaced() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, SELF.generation() - 1, new Message.Ping(9, 0, 0));
        assertThat(node.takeSent(Message.Replaced.class))
                .containsExactly(new Message.Replaced(9, SELF.generation() - 1));
        assertThat(node.rejections).containsExactly(DropReason.WRONG_GENERATION);
    }

    @Test
    void aReplacedMessageCountsOnlyAsAnswerToAPing() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(nodeId(2, 101), new Message.Replaced(12345, A.generation()));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);

        node.sent.clear();
        node.run(2_500);
        TestNode.Sent ping = node.sent.stream()
                .filter(s -> s.to().equals(A.address()))
                .filter(s -> s.message() instanceof Message.Ping)
                .findFirst()
                .orElseThrow();
        long sequence = ((Message.Ping) ping.message()).sequence();
        node.receive(nodeId(2, 101), new Message.Replaced(sequence, A.generation()));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
    }

    /** An attacker may divert a ping to another node. */
    @Test
    void anotherNodeCannotAnswerAPingThatWasMeantForTheTarget() {
        TestNode node = TestNode.withMembers(A, B);
        while (node.sent.stream().noneMatch(s -> s.message() instanceof Message.PingRequest)) {
            node.run(1);
        }
        Message.PingRequest request = node.takeSent(Message.PingRequest.class).get(0);
        NodeId target = request.target();
        NodeId helper = target.equals(A) ? B : A;
        node.receive(helper, new Message.Replaced(request.sequence(), target.generation()));
        assertThat(node.member(target).status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void aNewGenerationReplacesTheOldOneAndItsMetadata() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, TestNode.metadata(A, 3, "old"));
        node.receive(B, new Rumor.Alive(nodeId(2, 101), 1));
        Member member = node.member(A);
        assertThat(member.id().generation()).isEqualTo(101);
        assertThat(member.metadata()).isEmpty();
        node.receive(A, TestNode.metadata(A, 4, "late-metadata-of-the-old-generation"));
        assertThat(node.member(A).metadata()).isEmpty();
    }

    @Test
    void metadataIsKeptThroughSuspicionAndRefutation() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, TestNode.metadata(A, 1, "service"));
        node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        node.receive(B, new Rumor.Alive(A, 2));
        assertThat(node.member(A).metadata()).isPresent();
        assertThat(node.member(A).isVisible()).isTrue();
    }

    @Test
    void metadataOfAnUnknownMemberAddsItAsAlive() {
        TestNode node = new TestNode(NodeConfig.lan());
        node.receive(B, TestNode.metadata(A, 1, "service"));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(node.member(A).incarnation()).isZero();
    }

    @Test
    void olderMetadataChangesNothing() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, TestNode.metadata(A, 5, "new"));
        node.receive(A, TestNode.metadata(A, 4, "old"));
        assertThat(node.member(A).metadata().orElseThrow().instances().get(0).service())
                .isEqualTo("new");
    }

    @Test
    void aSuspectThatAnswersIsNotDeclaredDead() {
        TestNode node = TestNode.withMembers(A);
        while (node.member(A).status() == MemberStatus.ALIVE) {
            node.run(10);
        }
        for (int i = 0; i < 3_000; i++) {
            node.sent.clear();
            node.run(10);
            for (TestNode.Sent sent : List.copyOf(node.sent)) {
                if (sent.message() instanceof Message.Ping ping && sent.transport() == TransportKind.UDP) {
                    node.receive(A, new Message.Ack(ping.sequence(), 0, 0)); // without refuting
                }
            }
            assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        }
    }

    @Test
    void aDifferingViewIsSyncedEvenIfRumorsKeepArriving() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(A, new Message.Ping(1, node.swim.viewHash(), 0));
        boolean isSynced = false;
        for (int i = 1; i < 100 && !isSynced; i++) {
            node.receive(B, TestNode.metadata(B, i, "service-" + i));
            node.sent.clear();
            node.receive(A, new Message.Ping(i, 42, 0));
            isSynced = !node.takeSent(Message.SyncRequest.class).isEmpty();
            node.run(100);
        }
        assertThat(isSynced).isTrue();
    }

    @Test
    void aLeavingNodeSendsNoSyncRequests() {
        TestNode node = new TestNode(NodeConfig.lan());
        node.swim.leave(node.now, 0);
        node.swim.setSeeds(node.now, List.of(A.address()));
        node.receive(A, new Message.Ping(1, 42, 0));
        node.run(20_000);
        assertThat(node.takeSent(Message.SyncRequest.class)).isEmpty();
    }

    @Test
    void aReportedDeathStartsASuspicionFirst() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Dead(A, 1, B, 0, NO_REPLY, null));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        node.run(1_100);
        node.receive(B, new Rumor.Dead(A, 1, B, 0, NO_REPLY, null));
        assertThat(node.member(A).status()).as("after a suspicion of its own").isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void aFrozenMemberStaysSuspectAfterAReportedDeath() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Suspect(A, 1, B, FailureEvidence.FROZEN));
        node.run(5_000);
        node.receive(B, new Rumor.Dead(A, 1, B, 0, NO_REPLY, null));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void aFrozenMemberIsDeclaredDeadOnlyAfterTheFrozenTimeout() {
        TestNode node = TestNode.withMembers(A);
        while (node.sent.stream().noneMatch(s -> s.transport() == TransportKind.TCP)) {
            node.run(10);
        }
        node.swim.tcpChanged(node.now, A.address(), TcpOutcome.ACCEPTED);
        node.run(1_000);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        assertThat(node.sentRumors(Rumor.Suspect.class))
                .contains(new Rumor.Suspect(A, 1, SELF, FailureEvidence.FROZEN));
        node.run(25_000);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
        node.run(10_000);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void checkNowSendsOnePingAndSuspectsNobody() {
        TestNode node = TestNode.withMembers(A);
        node.swim.checkNow(node.now, A.address());
        List<Message.Ping> pings = node.takeSent(Message.Ping.class);
        assertThat(pings).hasSize(1);
        node.swim.checkNow(node.now, A.address());
        node.swim.checkNow(node.now, Address.parse("10.9.9.9:9"));

        assertThat(node.sent).as("no second ping, and none to other addresses").isEmpty();
        node.receive(A, new Message.Ack(pings.get(0).sequence(), 0, 0));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void checkNowForTheOwnAddressAsksAPeerToPingThisNode() {
        TestNode node = TestNode.withMembers(A);
        node.swim.checkNow(node.now, SELF.address());
        assertThat(node.takeSent(Message.PingRequest.class))
                .extracting(Message.PingRequest::target)
                .containsExactly(SELF);
    }

    @Test
    void aMemberThatLeftIsForgottenAndOldRumorsDoNotBringItBack() {
        TestNode node = TestNode.withMembers(A);
        NodeId left = nodeId(9, 1);
        node.receive(A, new Rumor.Left(left, 1, 3_000));
        assertThat(node.member(left).status()).isEqualTo(MemberStatus.LEFT);
        node.run(599_000);
        assertThat(node.member(left)).isNotNull();
        node.run(2_000);
        assertThat(node.member(left)).isNull();
        node.receive(A, new Rumor.Left(left, 1, 3_600));
        assertThat(node.member(left)).isNull();
    }

    @Test
    void aNodeWithoutPeersKeepsAskingItsSeeds() {
        TestNode node = new TestNode(NodeConfig.lan());
        node.swim.setSeeds(node.now, List.of(A.address(), SELF.address(), A.address()));
        node.run(60_000);
        assertThat(node.sent.size()).isBetween(45, 80);
        assertThat(node.sent)
                .as("also by TCP, as UDP may be blocked")
                .anyMatch(s -> s.transport() == TransportKind.TCP)
                .allSatisfy(s -> {
                    assertThat(s.to()).isEqualTo(A.address());
                    assertThat(s.message()).isInstanceOf(Message.Ping.class);
                });
    }

    @Test
    void anUnknownSenderIsAddedAndAskedForASync() {
        TestNode node = new TestNode(NodeConfig.lan());
        node.receive(A, new Message.Ping(1, 0, 0));
        assertThat(node.takeSent(Message.SyncRequest.class)).hasSize(1);
        assertThat(node.member(A).status()).as("a sender is alive").isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void aDifferingViewIsSyncedOnceNoNewRumorsArrive() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, new Message.Ping(1, node.swim.viewHash(), 0));
        node.sent.clear();
        node.receive(A, new Message.Ping(1, 42, 0));
        assertThat(node.takeSent(Message.SyncRequest.class))
                .as("rumors may still arrive")
                .isEmpty();
        node.run(400);
        node.receive(A, new Message.Ping(2, node.swim.viewHash(), 0));
        assertThat(node.takeSent(Message.SyncRequest.class)).as("equal views").isEmpty();
        node.receive(A, new Message.Ping(3, 42, 0));
        assertThat(node.takeSent(Message.SyncRequest.class)).hasSize(1);
        node.receive(A, new Message.Ping(4, 42, 0));
        assertThat(node.takeSent(Message.SyncRequest.class))
                .as("no second request so soon")
                .isEmpty();
    }

    @Test
    void metadataTooLargeForUdpIsAnnouncedAndFetched() {
        TestNode node = TestNode.withMembers(A);
        Map<String, String> large = Map.of("a", "x".repeat(1000), "b", "y".repeat(1000));
        Instance instance = Instance.of("s", "i", "h", 1).withMetadata(large);
        node.setInstances(List.of(instance));
        node.run(50);
        assertThat(node.sentRumors(Rumor.Metadata.class)).isEmpty();
        assertThat(node.sentRumors(Rumor.MetadataVersion.class)).contains(new Rumor.MetadataVersion(SELF, 2));

        node.sent.clear();
        node.receive(A, new Message.MetadataRequest(List.of(SELF)));
        assertThat(node.sent).singleElement().returns(TransportKind.TCP, TestNode.Sent::transport);
        assertThat(node.sentRumors(Rumor.Metadata.class)).singleElement();

        node.sent.clear();
        node.receive(A, new Message.Gossip(), new Rumor.MetadataVersion(A, 7));
        assertThat(node.takeSent(Message.MetadataRequest.class))
                .containsExactly(new Message.MetadataRequest(List.of(A)));
    }

    @Test
    void aMemberDeclaredDeadIsInformedWhenItSendsAPacket() {
        TestNode node = TestNode.withMembers(A, B);
        node.declareDead(A, B);
        node.run(1_000);
        node.sent.clear();
        node.receive(A, new Message.Nack(1));
        assertThat(node.sent).anySatisfy(s -> {
            assertThat(s.to()).isEqualTo(A.address());
            assertThat(s.rumors()).contains(new Rumor.Dead(A, 1, B, 1, NO_REPLY, null));
        });
    }

    @Test
    void aRefutationIsSentAgainToAMemberThatMissedIt() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Suspect(SELF, 4, B, NO_REPLY));
        node.run(500);
        node.sent.clear();
        node.receive(A, new Rumor.Suspect(SELF, 4, B, NO_REPLY));
        assertThat(node.sent).singleElement().returns(A.address(), TestNode.Sent::to);
        assertThat(node.sentRumors(Rumor.Alive.class)).containsExactly(new Rumor.Alive(SELF, 5));
        node.sent.clear();
        node.receive(A, new Rumor.Alive(SELF, 4));
        assertThat(node.sent).as("an older ALIVE needs no refutation").isEmpty();
    }

    @Test
    void afterAPartitionBothSidesLearnThatTheOtherIsAlive() {
        TestNode node = TestNode.withMembers(A, B);
        node.declareDead(A, B);
        node.sent.clear();
        node.receive(A, new Message.Ping(1, 0, 0), new Rumor.Dead(SELF, 1, A, 60, NO_REPLY, null));
        Message.SyncRequest request = node.takeSent(Message.SyncRequest.class).get(0);
        int bits = Integer.numberOfTrailingZeros(request.bucketHashes().size());
        node.receive(A, new Message.SyncReply(request.salt(), bits, new BitSet()));
        node.receive(A, new Message.Ping(2, 0, 0));
        assertThat(node.sent)
                .anySatisfy(s -> assertThat(s.rumors())
                        .contains(new Rumor.Dead(A, 1, B, 0, NO_REPLY, null), new Rumor.Alive(SELF, 2)));
    }

    @Test
    void acksReceivedAfterAPauseCountBeforeTheProbeFails() {
        TestNode node = TestNode.withMembers(A, B);
        while (node.sent.stream().noneMatch(s -> s.message() instanceof Message.Ping)) {
            node.run(10);
        }
        TestNode.Sent ping = node.sent.stream()
                .filter(s -> s.message() instanceof Message.Ping)
                .findFirst()
                .orElseThrow();
        NodeId target = ping.to().equals(A.address()) ? A : B;
        long sequence = ((Message.Ping) ping.message()).sequence();
        node.now += 60_000 * TestNode.MILLI; // the process was paused for a minute
        node.receive(target, new Message.Ack(sequence, 0, 0));
        node.swim.advance(node.now);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(node.member(B).status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(node.healthScores).as("a pause worsens the local health").contains(1);
    }

    @Test
    void aNodeThatFindsNobodyAfterALongPauseStopsWaiting() {
        TestNode node = TestNode.withMembers(A);
        node.now += 2 * 3_600_000 * TestNode.MILLI;
        node.swim.advance(node.now);
        assertThat(node.isRejoining).isTrue();
        node.run(60_000);
        assertThat(node.isRejoining).isFalse();
    }

    @Test
    void membersForgottenAfterALongPauseAreReportedAtOnce() {
        TestNode node = TestNode.withMembers(A);
        node.now += 2 * 3_600_000 * TestNode.MILLI;
        node.swim.checkNow(node.now, A.address());
        assertThat(node.member(A)).isNull();
        assertThat(node.changes).last().isNull();
    }
}
