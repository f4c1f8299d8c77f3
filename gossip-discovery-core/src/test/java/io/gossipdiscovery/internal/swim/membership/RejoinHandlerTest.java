package io.gossipdiscovery.internal.swim.membership;

import static io.gossipdiscovery.internal.swim.TestNode.MILLI;
import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.model.NodeId;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that was out of touch reports a loss, and catches up before it announces its return. */
class RejoinHandlerTest {
    private static final NodeId A = nodeId(2, 100);
    private static final NodeId B = nodeId(3, 100);
    private static final Rumor DEAD = new Rumor.Dead(SELF, 1, A, 0, NO_REPLY, null);
    private static final Rumor SUSPECT = new Rumor.Suspect(SELF, 1, A, NO_REPLY);
    private static final EventsLost ANY_EVENTS = new EventsLost(SELF, 0, 0);

    private final TestNode node = TestNode.withMembers(A, B);

    @Test
    void aDeathIsRefutedOnlyAfterTheLossIsReportedAndTheSyncIsAnswered() {
        node.receive(A, DEAD);

        assertThat(node.losses).containsExactly(ANY_EVENTS);
        assertThat(incarnation()).isEqualTo(1);

        List<Message.SyncRequest> requests = node.takeSent(Message.SyncRequest.class);
        assertThat(requests).hasSize(1);
        int bits = Integer.numberOfTrailingZeros(requests.get(0).bucketHashes().size());
        node.receive(A, new Message.SyncReply(requests.get(0).salt(), bits, new BitSet()), DEAD);

        assertThat(incarnation()).isEqualTo(2);
        node.runWithReplies(3_000);
        assertThat(node.losses).containsExactly(ANY_EVENTS);
    }

    @Test
    void theRefutationDoesNotWaitLongForALostReply() {
        node.receive(A, DEAD);
        node.run(500);

        assertThat(incarnation()).isEqualTo(2);
    }

    @Test
    void aMereSuspicionIsRefutedAtOnceAndIsNoLoss() {
        node.receive(A, SUSPECT);

        assertThat(incarnation()).isEqualTo(2);
        assertThat(node.losses).isEmpty();
    }

    @Test
    void aDeathThatTheRefutationHasOvertakenIsReportedOnce() {
        node.receive(A, SUSPECT);
        node.receive(A, DEAD);
        node.receive(B, DEAD);
        node.runWithReplies(3_000);

        assertThat(node.losses).containsExactly(ANY_EVENTS);
    }

    @Test
    void afterALongPauseASuspicionIsRefutedOnlyWhenAPeerHasConfirmedTheView() {
        node.now += 10_000 * MILLI;
        node.receive(A, SUSPECT);

        assertThat(node.losses).containsExactly(ANY_EVENTS);
        assertThat(incarnation()).isEqualTo(1);

        node.receive(A, new Message.Ack(1, node.swim.viewHash(), 0));

        assertThat(incarnation()).isEqualTo(2);
    }

    @Test
    void theMajorityReportsNothingWhenASilentMemberRestarts() {
        node.receive(A, new Rumor.Suspect(B, 1, A, NO_REPLY));
        NodeId restarted = nodeId(3, 101);
        node.receive(restarted, new Rumor.Alive(restarted, 1));

        assertThat(node.losses).isEmpty();
    }

    @Test
    void theMinorityReportsALossIfOnePacketBringsManyNewMembers() {
        node.receive(A, new Rumor.Suspect(B, 1, A, NO_REPLY));
        node.receive(B, new Rumor.Suspect(A, 1, B, NO_REPLY));
        NodeId first = nodeId(4, 100);

        node.receive(
                first,
                new Rumor.Alive(first, 1),
                new Rumor.Alive(nodeId(5, 100), 1),
                new Rumor.Alive(nodeId(6, 100), 1));

        assertThat(node.losses).containsExactly(ANY_EVENTS);
    }

    private long incarnation() {
        return node.member(SELF).incarnation();
    }
}
