package io.gossipdiscovery.internal.swim;

import static io.gossipdiscovery.internal.swim.TestNode.SELF;
import static io.gossipdiscovery.internal.swim.TestNode.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;
import io.gossipdiscovery.model.NodeId;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What a node tells read-only clients about its contact with others. */
class DetailsTest {
    private static final NodeId A = nodeId(2, 100);
    private static final NodeId CLIENT = nodeId(99, 7);
    private static final String CLUSTER = NodeConfig.lan().cluster();

    @Test
    void anUnansweredPingIsReportedUntilTheAnswerArrives() {
        TestNode node = TestNode.withMembers(A);
        assertThat(report(node).udp()).isEqualTo(new MemberTraffic.Ages(null, Duration.ZERO));

        node.run(1_000);
        Message.Ping ping = node.takeSent(Message.Ping.class).get(0);
        assertThat(report(node).udp().sinceUnanswered()).isLessThan(Duration.ofSeconds(1));

        node.receive(A, new Message.Ack(ping.sequence(), 0, 0));
        assertThat(report(node).udp()).isEqualTo(new MemberTraffic.Ages(null, Duration.ZERO));
    }

    @Test
    void aLifelineIsReportedUntilTheAnswerArrivesByTcp() {
        TestNode node = TestNode.withMembers(A);
        node.run(500);
        Message.Ping ping = (Message.Ping) node.lifelines.get(0).message();
        node.receive(A, new Message.Ack(ping.sequence(), 0, 0));
        assertThat(report(node).tcp().sinceUnanswered()).isNotNull();
        node.receiveByTcp(A, new Message.Ack(ping.sequence(), 0, 0));
        assertThat(report(node).tcp()).isEqualTo(new MemberTraffic.Ages(null, Duration.ZERO));
    }

    @Test
    void aLargeReplyIsSentInNumberedParts() {
        byte[] reply = new byte[2 * ReadOnlyResponseWriter.PART_BYTES + 1];
        new Random(1).nextBytes(reply);

        List<Message> parts = ask(request -> Optional.of(reply));

        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (int i = 0; i < 3; i++) {
            Message.ReadResponse part = (Message.ReadResponse) parts.get(i);
            assertThat(part.part()).isEqualTo(i);
            assertThat(part.isLast()).isEqualTo(i == 2);
            joined.writeBytes(part.content());
        }
        assertThat(parts).hasSize(3);
        assertThat(joined.toByteArray()).isEqualTo(reply);
    }

    @Test
    void anUnknownRequestIsAnsweredWithAVersionNotice() {
        assertThat(ask(request -> Optional.empty())).containsExactly(new Message.Unknown());
    }

    private static MemberTraffic report(TestNode node) {
        return node.swim.traffic().get(0);
    }

    private static List<Message> ask(Function<byte[], Optional<byte[]>> responder) {
        TestNode node = TestNode.withMembers(A);
        PacketWriter writer = new PacketWriter(CLUSTER, 1400);
        writer.begin(CLIENT, WireFormat.ANY_GENERATION, new Message.ReadRequest(new byte[] {1}));
        return node.swim.answerReader(node.now, CLIENT.address(), writer.finish(), responder).stream()
                .map(it -> new PacketReader(CLUSTER).read(TransportKind.TCP, SELF.address(), it))
                .map(Packet::message)
                .toList();
    }
}
