package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.config.Setting.BYTES_PER_SECOND;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import org.junit.jupiter.api.Test;

class ByteLimitTest {
    private static final int RATE = 16 * 1024;

    @Test
    void pingsAreAnsweredAboveTheLimitAndRumorsWait() {
        TestNode node = new TestNode(config(RATE));
        for (int i = 2; i < 12; i++) {
            node.receive(TestNode.nodeId(i, 1), new Rumor.Alive(TestNode.nodeId(i, 1), 1));
        }
        node.run(3_000);
        node.sent.clear();
        for (int i = 0; i < 1_000; i++) {
            node.receive(TestNode.nodeId(2, 1), new Message.Ping(i, 0, 0));
        }
        assertThat(node.takeSent(Message.Ack.class)).hasSize(1_000);
        node.sent.clear();
        node.receive(TestNode.nodeId(3, 1), new Rumor.Alive(TestNode.nodeId(3, 1), 2));
        node.run(100);
        assertThat(node.gossipThrottled).isPositive();
        assertThat(node.takeSent(Message.Gossip.class)).isEmpty();
        node.run(2_000);
        assertThat(node.sentRumors(Rumor.Alive.class)).contains(new Rumor.Alive(TestNode.nodeId(3, 1), 2));
    }

    @Test
    void aRefutationIsSentAboveTheLimit() {
        TestNode node = new TestNode(config(RATE));
        node.receive(TestNode.nodeId(2, 1), new Rumor.Alive(TestNode.nodeId(2, 1), 1));
        node.run(3_000);
        for (int i = 0; i < 1_000; i++) {
            node.receive(TestNode.nodeId(2, 1), new Message.Ping(i, 0, 0));
        }
        node.sent.clear();
        node.receive(TestNode.nodeId(2, 1), new Rumor.Suspect(TestNode.SELF, 1, TestNode.nodeId(2, 1), NO_REPLY));
        node.run(20);
        assertThat(node.sentRumors(Rumor.Alive.class)).contains(new Rumor.Alive(TestNode.SELF, 2));
    }

    private static NodeConfig config(int bytesPerSecond) {
        NodeConfig lan = NodeConfig.lan();
        return lan.with(BYTES_PER_SECOND, bytesPerSecond);
    }
}
