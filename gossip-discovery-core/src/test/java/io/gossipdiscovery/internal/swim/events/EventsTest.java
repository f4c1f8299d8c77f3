package io.gossipdiscovery.internal.swim.events;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node sends its events to a member that it meets later. */
class EventsTest {
    private static final NodeId A = nodeId(2, 100);

    private final TestNode node = TestNode.withMembers();

    /** Publishes events 1, 2 and 3 with a second between them, then meets the member. */
    private void meetAfterThreeEvents() {
        for (int i = 0; i < 3; i++) {
            node.run(1_000);
            node.swim.publish(node.now, "test", new byte[0]);
        }
        node.run(500);
        node.receive(A, new Rumor.Alive(A, 1));
        node.run(0);
    }

    @Test
    void aMemberGetsTheEventsSinceItsStart() {
        meetAfterThreeEvents();
        assertThat(node.takeSent(Message.Events.class))
                .containsExactly(new Message.Events(0, 1, 3, 4, true, List.of()));
        node.receive(A, new Message.EventRequest(0, 2_000));
        node.run(0);
        assertThat(firstAndCount()).containsExactly(2L, 2L);
    }

    @Test
    void aDelayedRequestDoesNotSkipEvents() {
        meetAfterThreeEvents();
        node.receive(A, new Message.EventRequest(0, 2_000));
        node.receive(A, new Message.EventRequest(0, 1_000));
        node.run(0);
        assertThat(firstAndCount()).containsExactly(2L, 2L);
    }

    @Test
    void aMemberThatHasSomeEventsGetsTheOthers() {
        meetAfterThreeEvents();
        node.receive(A, new Message.EventRequest(3, 9_000));
        node.run(0);
        assertThat(firstAndCount()).containsExactly(3L, 1L);
        node.receive(A, new Message.EventRequest(4, 9_000));
        node.run(5_000);
        assertThat(node.takeSent(Message.Events.class)).isEmpty();
    }

    /** Returns the number of the first event in the last packet, and how many there are. */
    private List<Long> firstAndCount() {
        List<Message.Events> sent = node.takeSent(Message.Events.class);
        Message.Events last = sent.get(sent.size() - 1);
        return List.of(last.first(), (long) last.items().size());
    }
}
