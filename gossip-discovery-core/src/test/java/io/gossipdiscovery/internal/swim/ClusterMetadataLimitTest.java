package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The metadata of all members together cannot use up the memory of a node. */
@Tag("slow")
class ClusterMetadataLimitTest {
    private static final NodeId A = nodeId(2, 1);

    /** Together, this number of members exceeds the limit. */
    private static final int TOO_MANY = 400;

    private static final byte[] LARGE = encodeLargeMetadata(Map.of());

    private final TestNode node = TestNode.withMembers(A);

    @Test
    void metadataBeyondTheLimitIsRefusedButItsOwnerIsAMember() {
        receiveLargeMetadata();
        assertThat(node.rejections).isNotEmpty().containsOnly(DropReason.METADATA_LIMIT);
        assertThat(node.members()).hasSize(2 + TOO_MANY).allMatch(member -> member.status() == MemberStatus.ALIVE);
        assertThat(largeMembers()).hasSize(TOO_MANY - node.rejections.size());
    }

    @Test
    void smallMetadataAlwaysHasRoom() {
        receiveLargeMetadata();
        node.receive(A, TestNode.metadata(A, 1, "orders"));
        assertThat(node.member(A).isVisible()).isTrue();
    }

    @Test
    void refusedMetadataIsNotRequestedAgain() {
        receiveLargeMetadata();
        NodeId last = large(TOO_MANY);
        assertThat(node.member(last).metadata()).isEmpty();
        node.sent.clear();
        node.receive(A, new Rumor.MetadataVersion(last, 1));
        assertThat(node.takeSent(Message.MetadataRequest.class)).isEmpty();
    }

    @Test
    void refusedMetadataIsRequestedOnceOthersHaveLeft() {
        receiveLargeMetadata();
        for (Member member : largeMembers()) {
            node.receive(A, new Rumor.Left(member.id(), 1, 0));
        }
        node.runWithReplies(61_000);
        node.receive(A, new Rumor.MetadataVersion(large(TOO_MANY), 1));
        assertThat(node.takeSent(Message.MetadataRequest.class)).hasSize(1);
        int refused = node.rejections.size();
        node.receive(A, largeMetadata(large(TOO_MANY)));
        assertThat(node.member(large(TOO_MANY)).isVisible()).isTrue();
        assertThat(node.rejections).hasSize(refused);
    }

    @Test
    void metadataOfAMemberThatLeftCannotExceedTheLimit() {
        receiveLargeMetadata();
        node.receive(A, new Rumor.Left(large(1), 1, 0));
        node.rejections.clear();
        byte[] twiceAsLarge = encodeLargeMetadata(Map.of("a", "", "b", "", "c", "", "d", "", "e", ""));

        node.receiveByTcp(A, new Message.Gossip(), new Rumor.Metadata(large(1), 2, twiceAsLarge));

        assertThat(node.rejections).containsExactly(DropReason.METADATA_LIMIT);
    }

    private void receiveLargeMetadata() {
        for (int i = 1; i <= TOO_MANY; i++) {
            node.receiveByTcp(A, new Message.Gossip(), largeMetadata(large(i)));
        }
    }

    private List<Member> largeMembers() {
        return node.members().stream()
                .filter(member -> member.id().address().compareTo(large(1).address()) >= 0)
                .filter(Member::isVisible)
                .toList();
    }

    private static NodeId large(int i) {
        return nodeId(100 + i, 1);
    }

    private static Rumor.Metadata largeMetadata(NodeId owner) {
        return new Rumor.Metadata(owner, 1, LARGE);
    }

    /**
     * Returns metadata that needs far more memory than its encoded size: it has 256 tiny instances.
     */
    private static byte[] encodeLargeMetadata(Map<String, String> entries) {
        List<Instance> instances = IntStream.range(0, Limits.INSTANCES)
                .mapToObj(i -> Instance.of("s", "" + i, "h", 1).withMetadata(entries))
                .toList();
        return TestRecords.encode(new NodeMetadata(1, new TreeMap<>(), instances));
    }
}
