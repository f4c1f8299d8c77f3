package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** A leaving node informs the others before it stops. */
class LeaveTest {
    /** Equal to {@code Gossiper.MAX_DIRECT}. */
    private static final int LEAVE_PACKETS_PER_ROUND = 64;

    private static final int LEAVE_ROUNDS = 4;

    private static final NodeId A = nodeId(2, 100);
    private static final NodeId B = nodeId(3, 100);

    @Test
    void leaveMessagesAreSentBeforeTheNodeStops() {
        TestNode node = TestNode.withMembers(A, B);
        node.swim.leave(node.now, 0);
        node.run(200);
        assertThat(node.leavesCompleted).isEqualTo(1);
        assertThat(node.sentRumors(Rumor.Left.class)).hasSizeGreaterThanOrEqualTo(2);
        node.sent.clear();
        node.receive(A, new Rumor.Dead(SELF, 1, A, 0, NO_REPLY, null));
        node.run(5_000);
        assertThat(node.takeSent(Message.Ping.class)).as("no more probes").isEmpty();
        assertThat(node.members().get(0).status()).isEqualTo(MemberStatus.LEFT);
    }

    @Test
    void theAgeOfALeaveMessageCountsFromTheLeave() {
        TestNode node = TestNode.withMembers(A, B);
        node.run(60_000);
        node.swim.leave(node.now, 0);
        node.sent.clear();
        node.receive(TestNode.nodeId(99, 1), new Message.Ping(1, 42, 0));
        assertThat(node.sentRumors(Rumor.Left.class)).isNotEmpty();
        assertThat(node.sentRumors(Rumor.Left.class)).allMatch(left -> left.ageSeconds() == 0);
    }

    @Test
    void eachMemberGetsTwoLeaveMessages() {
        NodeId[] members = new NodeId[100];
        Arrays.setAll(members, i -> TestNode.nodeId(10 + i, 1));
        TestNode node = TestNode.withMembers(members);
        node.run(5_000); // sends all pending rumors
        node.sent.clear();
        node.swim.leave(node.now, 0);
        node.run(0);
        int maxPackets = LEAVE_PACKETS_PER_ROUND + 3; // 3 members have a lifeline to this node
        assertThat(node.sentRumors(Rumor.Left.class)).hasSizeBetween(LEAVE_PACKETS_PER_ROUND, maxPackets);
        node.run(200);
        for (NodeId member : members) {
            assertThat(node.sent)
                    .filteredOn(packet -> packet.to().equals(member.address()))
                    .filteredOn(packet -> packet.rumors().stream().anyMatch(Rumor.Left.class::isInstance))
                    .hasSizeGreaterThanOrEqualTo(2);
        }
        assertThat(node.sent).hasSizeLessThanOrEqualTo(LEAVE_ROUNDS * LEAVE_PACKETS_PER_ROUND + 3);
    }

    @Test
    void aNodeWithoutPeersStopsAtOnce() {
        TestNode node = new TestNode(NodeConfig.lan());
        node.swim.leave(node.now, 0);
        node.run(50);
        assertThat(node.leavesCompleted).isEqualTo(1);
    }
}
