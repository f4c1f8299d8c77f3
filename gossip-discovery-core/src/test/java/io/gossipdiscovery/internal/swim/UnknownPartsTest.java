package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.NodeId;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node does with the parts of a packet that a later release has added. */
class UnknownPartsTest {
    private static final NodeId A = nodeId(2, 10);
    private static final NodeId B = nodeId(3, 10);

    private final TestNode node = TestNode.withMembers(A, B);

    @Test
    void theRumorsBehindAnUnknownMessageAreMerged() {
        node.receive(A, new Message.Unknown(), new Rumor.Alive(B, 7));

        assertThat(node.member(B).incarnation()).isEqualTo(7);
        assertThat(node.rejections).containsExactly(DropReason.UNKNOWN_MESSAGE);
    }

    @Test
    void metadataIsHashedAndPassedOnWithItsUnknownRecord() {
        Rumor.Metadata known = TestNode.metadata(A, 5, "orders");
        byte[] longer = Arrays.copyOf(known.content(), known.content().length + 2);
        longer[known.content().length] = 31; // an empty record of kind 31
        TestNode other = TestNode.withMembers(A, B);
        other.receive(A, known);

        node.receive(A, new Rumor.Metadata(A, 5, longer));
        node.receive(B, new Message.MetadataRequest(List.of(A)));
        node.run(200);

        assertThat(node.member(A).instances())
                .isNotEmpty()
                .isEqualTo(other.member(A).instances());
        assertThat(node.swim.viewHash()).isNotEqualTo(other.swim.viewHash());
        assertThat(node.sentRumors(Rumor.Metadata.class))
                .filteredOn(it -> it.about().equals(A))
                .isNotEmpty()
                .allSatisfy(it -> assertThat(it.content()).isEqualTo(longer));
    }

    @Test
    void anUnknownItemDoesNotHoldUpLaterEvents() {
        List<Message.EventItem> items = List.of(new Message.UnknownItem(), new Message.Published("e", new byte[0]));

        node.receive(A, new Message.Events(1, 1, 2, 1, true, items));

        assertThat(node.takeSent(Message.EventRequest.class))
                .extracting(Message.EventRequest::next)
                .containsExactly(3L);
    }
}
