package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.MemberDetails;
import io.gossipdiscovery.internal.report.MemberDetails.Traffic;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** What a node tells read-only clients about its contact with others. */
class DetailsTest {
    private static final NodeId A = nodeId(2, 100);
    private static final NodeId CLIENT = nodeId(99, 7);
    private static final String CLUSTER = NodeConfig.lan().cluster();

    @Test
    void anUnansweredPingIsReportedUntilTheAnswerArrives() {
        TestNode node = TestNode.withMembers(A);
        assertThat(report(node).udp()).isEqualTo(new Traffic(null, Duration.ZERO));

        node.run(1_000);
        Message.Ping ping = node.takeSent(Message.Ping.class).get(0);
        assertThat(report(node).udp().sinceUnanswered()).isLessThan(Duration.ofSeconds(1));

        node.receive(A, new Message.Ack(ping.sequence(), 0, 0));
        assertThat(report(node).udp()).isEqualTo(new Traffic(null, Duration.ZERO));
    }

    @Test
    void aLifelineIsReportedUntilTheAnswerArrivesByTcp() {
        TestNode node = TestNode.withMembers(A);
        node.run(500);
        Message.Ping ping = (Message.Ping) node.lifelines.get(0).message();
        node.receive(A, new Message.Ack(ping.sequence(), 0, 0));
        assertThat(report(node).tcp().sinceUnanswered()).isNotNull();
        node.receiveByTcp(A, new Message.Ack(ping.sequence(), 0, 0));
        assertThat(report(node).tcp()).isEqualTo(new Traffic(null, Duration.ZERO));
    }

    @Test
    void theLargestReportFitsIntoAPacket() {
        NodeId[] members =
                IntStream.range(0, Message.Details.MAX_MEMBERS + 10)
                        .mapToObj(i -> new NodeId(new Address(1L << 60, i + 1, 7946), 1))
                        .toArray(NodeId[]::new);
        TestNode node = TestNode.withMembers(members);
        assertThat(ask(node, null, List.of())).hasSize(Message.Details.MAX_MEMBERS);
    }

    private static MemberDetails report(TestNode node) {
        return ask(node, A.address(), List.of()).get(0);
    }

    private static List<MemberDetails> ask(
            TestNode node, @Nullable Address member, List<String> history) {
        PacketWriter writer = new PacketWriter(CLUSTER, 1400);
        writer.begin(CLIENT, WireFormat.ANY_GENERATION, new Message.DetailsRequest(member));
        List<ByteBuffer> answer =
                node.swim.answerReader(
                        node.now,
                        CLIENT.address(),
                        writer.finish(),
                        new NodeHistorySource(address -> history, List::of));
        assertThat(answer).hasSize(1);
        assertThat(answer.get(0).remaining()).isLessThanOrEqualTo(WireFormat.MAX_TCP_BYTES);
        Message report =
                new PacketReader(CLUSTER)
                        .read(TransportKind.TCP, SELF.address(), answer.get(0))
                        .message();
        return ((Message.Details) report).members();
    }
}
