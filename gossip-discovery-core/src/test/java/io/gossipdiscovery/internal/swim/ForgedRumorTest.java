package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.metadata;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Invalid and forged rumors. A node replaces what others write in its name. */
class ForgedRumorTest {
    private static final NodeId A = nodeId(2, 100);
    private static final NodeId B = nodeId(3, 100);

    @Test
    void forgedMetadataInOurNameIsReplacedWithAHigherVersion() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, metadata(SELF, 9, "forged"));
        NodeMetadata own = node.members().get(0).metadata().orElseThrow();
        assertThat(own.version()).isEqualTo(10);
        assertThat(own.instances()).isEmpty();
    }

    @Test
    void forgedMetadataWithTheHighestVersionStartsANewGeneration() {
        TestNode node = TestNode.withMembers(A);
        node.run(1_000);
        node.receive(A, metadata(SELF, 1L << 62, "forged"));
        assertThat(node.swim.self().generation()).isGreaterThan(SELF.generation());
        assertThat(node.members().get(0).metadata().orElseThrow().version()).isEqualTo(1);
    }

    @Test
    void afterForgedMetadataWithAHighVersionOthersStillAcceptOurChanges() {
        TestNode node = TestNode.withMembers(A);
        node.run(1_000);
        node.receive(A, metadata(SELF, WireFormat.MAX_COUNTER - 1, "forged"));
        node.setInstances(List.of(Instance.of("orders", "1", "h", 1)));
        NodeMetadata own = node.members().get(0).metadata().orElseThrow();
        assertThat(own.instances()).hasSize(1);
        assertThat(own.version()).isLessThanOrEqualTo(WireFormat.MAX_COUNTER);
    }

    @Test
    void aHigherGenerationAtOurAddressStartsAnEvenHigherOne() {
        TestNode node = TestNode.withMembers(A);
        node.run(1_000);
        node.receive(A, new Rumor.Alive(nodeId(1, 5_000), 1));
        NodeId next = node.swim.self();
        assertThat(next.address()).isEqualTo(SELF.address());
        assertThat(next.generation()).isGreaterThan(5_000);
        Rumor higher = new Rumor.Alive(nodeId(1, next.generation() + 1), 1);
        node.receive(A, next.generation(), new Message.Gossip(), higher);
        assertThat(node.swim.self()).as("at most once in a probe interval").isEqualTo(next);
        node.run(1_000);
        node.receive(A, next.generation(), new Message.Gossip(), higher);
        assertThat(node.swim.self().generation()).isGreaterThan(next.generation() + 1);
    }

    @Test
    void countersAboveTheirMaximumAreRejected() {
        TestNode node = TestNode.withMembers(A);
        node.receive(B, new Rumor.Suspect(A, Long.MAX_VALUE, B, NO_REPLY));
        node.receive(B, new Rumor.Suspect(SELF, Long.MAX_VALUE, B, NO_REPLY));
        node.receive(B, new Rumor.Dead(nodeId(9, 1), (1L << 62) + 1, B, 0, NO_REPLY, null));
        node.receive(B, metadata(A, (1L << 62) + 1, "forged"));
        assertThat(node.rejections).hasSize(4).containsOnly(DropReason.COUNTER_TOO_HIGH);
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(node.members().get(0).incarnation()).isEqualTo(1);
        assertThat(node.member(nodeId(9, 1))).isNull();
    }

    @Test
    void aSuspicionWithTheHighestIncarnationStartsANewGeneration() {
        TestNode node = TestNode.withMembers(A);
        node.run(1_000);
        node.receive(A, new Rumor.Suspect(SELF, 1L << 62, A, NO_REPLY));
        assertThat(node.swim.self().generation()).isGreaterThan(SELF.generation());
        assertThat(node.members().get(0).incarnation()).isEqualTo(1);
    }

    @Test
    void aForgedDeadRumorInOurNameOnlyStartsASuspicion() {
        TestNode node = TestNode.withMembers(A);
        node.receive(B, new Rumor.Dead(A, 1, SELF, 0, NO_REPLY, null));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void malformedMetadataChangesNothing() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, metadata(A, 1, "service"));
        node.receive(B, new Rumor.Metadata(nodeId(2, 101), 1, new byte[] {9, 9, 9}));
        assertThat(node.rejections).containsExactly(DropReason.MALFORMED);
        assertThat(node.member(A).id()).isEqualTo(A);
        assertThat(node.member(A).isVisible()).isTrue();
    }

    @Test
    void rumorsAboutMembersThatEndedLongAgoAreIgnored() {
        TestNode node = TestNode.withMembers(A);
        node.receive(A, new Rumor.Dead(B, 1, A, 1L << 55, NO_REPLY, null));
        node.receive(A, new Rumor.Left(nodeId(9, 1), 1, Long.MAX_VALUE));
        node.run(100);
        assertThat(node.sentRumors(Rumor.Dead.class)).isEmpty();
        assertThat(node.sentRumors(Rumor.Left.class)).isEmpty();
        assertThat(node.members()).hasSize(2);
    }

    @Test
    void anOldLeaveMessageOfALiveMemberIsRememberedForAWhile() {
        TestNode node = TestNode.withMembers(A, B);
        node.receive(B, new Rumor.Left(A, 1, 1L << 40));
        node.run(60_000);
        node.receive(B, new Rumor.Alive(A, 1));
        assertThat(node.member(A).status()).isEqualTo(MemberStatus.LEFT);
    }

    @Test
    void invalidPacketsAreCountedAndChangeNothing() {
        TestNode node = TestNode.withMembers(A);
        long hash = node.swim.viewHash();
        node.changes.clear();
        Address from = Address.parse("10.9.9.9:9");
        node.swim.receive(node.now, TransportKind.UDP, from, ByteBuffer.wrap(new byte[] {1, 2, 3}));
        node.swim.receive(node.now, TransportKind.UDP, from, ByteBuffer.allocate(0));
        assertThat(node.rejections).containsExactly(DropReason.FOREIGN, DropReason.TRUNCATED);
        assertThat(node.swim.viewHash()).isEqualTo(hash);
        assertThat(node.changes).isEmpty();
        assertThat(node.sent).isEmpty();
    }

    @Test
    void packetsFromOurOwnAddressAreDropped() {
        TestNode node = TestNode.withMembers(A);
        node.receive(SELF, new Message.Ping(1, 1, 0));
        assertThat(node.rejections).containsExactly(DropReason.OWN_ADDRESS);
        assertThat(node.sent).isEmpty();
    }
}
