package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A node that gets no replies is isolated. It declares nobody dead for a while. */
class IsolationTest {
    private static final int MINUTE = 60_000;

    @Test
    void anIsolatedNodeDeclaresNobodyDead() {
        TestNode node = withMembers(9, NodeConfig.lan());
        node.run(MINUTE);
        assertThat(node.swim.isIsolated()).isTrue();
        assertThat(statuses(node, 9)).containsOnly(MemberStatus.SUSPECT);
    }

    @Test
    void afterFiveMinutesOfIsolationMembersAreDeclaredDead() {
        TestNode node = withMembers(9, NodeConfig.lan());
        node.run(6 * MINUTE);
        assertThat(node.swim.isIsolated()).isFalse();
        assertThat(statuses(node, 9)).containsOnly(MemberStatus.DEAD);
    }

    @Test
    void aClusterOfThreeIsTooSmallForIsolation() {
        TestNode node = withMembers(2, NodeConfig.lan());
        node.run(MINUTE);
        assertThat(statuses(node, 2)).containsOnly(MemberStatus.DEAD);
    }

    @Test
    void threeRepliesEndTheIsolation() {
        TestNode node = withMembers(9, NodeConfig.lan());
        node.run(MINUTE / 2);
        assertThat(node.swim.isIsolated()).isTrue();
        answerPingsFrom(node, 1, 2, 3);
        assertThat(node.swim.isIsolated()).isFalse();
    }

    private static void answerPingsFrom(TestNode node, int... members) {
        for (int i = 0; i < 20 && node.swim.isIsolated(); i++) {
            node.sent.clear();
            node.run(1_000);
            for (TestNode.Sent sent : List.copyOf(node.sent)) {
                boolean isAnswering = IntStream.of(members)
                        .anyMatch(m -> sent.to().equals(member(m).address()));
                if (isAnswering && sent.message() instanceof Message.Ping ping) {
                    node.receive(new NodeId(sent.to(), 1), new Message.Ack(ping.sequence(), 0, 0));
                }
            }
        }
    }

    private static List<MemberStatus> statuses(TestNode node, int others) {
        return IntStream.rangeClosed(1, others)
                .mapToObj(i -> node.member(member(i)).status())
                .toList();
    }

    private static NodeId member(int i) {
        return nodeId(i + 1, 1);
    }

    private static TestNode withMembers(int others, NodeConfig config) {
        TestNode node = new TestNode(config);
        for (int i = 1; i <= others; i++) {
            node.receive(member(i), new Rumor.Alive(member(i), 1));
        }
        return node;
    }
}
