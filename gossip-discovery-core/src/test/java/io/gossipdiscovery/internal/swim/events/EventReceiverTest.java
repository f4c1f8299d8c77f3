package io.gossipdiscovery.internal.swim.events;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member claims that a publisher has ended. The claim is authentic, but may be false. */
class EventReceiverTest {
    private static final NodeId PUBLISHER = nodeId(2, 100);
    private static final NodeId WITNESS = nodeId(3, 100);

    private final TestNode node = TestNode.withMembers(PUBLISHER, WITNESS);

    @Test
    void aClaimAboutALivePublisherIsIgnored() {
        publish(1);
        claimEndAt(1_000_000);
        publish(2);

        assertThat(node.events).containsExactly(1L, 2L);
        assertThat(node.losses).isEmpty();
    }

    @Test
    void aClaimThatOvertakesTheNewsOfTheEndCountsWhenThatArrives() {
        publish(1);
        claimEndAt(3);
        node.receive(WITNESS, new Rumor.Left(PUBLISHER, 1, 0));

        assertThat(node.losses).containsExactly(new EventsLost(PUBLISHER, 2, 3));
    }

    @Test
    void eventsArriveAfterAClaimAboutAPublisherThatOnlySeemedDead() {
        publish(1);
        node.declareDead(PUBLISHER, WITNESS);
        assertThat(node.member(PUBLISHER).status().isLive()).isFalse();
        claimEndAt(1_000_000);
        node.receive(PUBLISHER, new Rumor.Alive(PUBLISHER, 2));
        publish(2);

        assertThat(node.events).containsExactly(1L, 2L);
    }

    private void publish(long number) {
        send(PUBLISHER, number, new Message.Published("test", new byte[0]));
    }

    private void claimEndAt(long latest) {
        send(WITNESS, 1, new Message.PublisherEnded(PUBLISHER, latest, 0));
    }

    private void send(NodeId from, long number, Message.EventItem item) {
        node.receive(from, new Message.Events(1, 1, number, number, false, List.of(item)));
    }
}
