package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.node.Nodes.awaitAllKnown;
import static io.gossipdiscovery.internal.node.Nodes.awaitListed;
import static io.gossipdiscovery.internal.node.Nodes.instance;
import static io.gossipdiscovery.internal.transport.TestTcpLimits.withFrameTimeout;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.transport.Counters;
import io.gossipdiscovery.internal.transport.TcpLimits;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HostileInputTest {
    private static final String CLUSTER = "test";
    private static final NodeId STRANGER = new NodeId(Address.parse("127.0.0.9:7946"), 1);

    @RegisterExtension
    final Nodes nodes = new Nodes();

    /** Something that another program sends to a node. */
    interface Deed {
        void doTo(GossipDiscovery node) throws IOException;
    }

    private record Case(String name, DropReason counted, Deed deed) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() {
        byte[] ping = packet(CLUSTER, STRANGER);
        byte[] foreign = packet("another", STRANGER);
        byte[] half = Arrays.copyOf(ping, ping.length / 2);
        return Stream.of(
                datagram("an empty datagram", DropReason.TRUNCATED, new byte[0]),
                datagram("one byte", DropReason.TRUNCATED, Arrays.copyOf(ping, 1)),
                datagram("half a header", DropReason.TRUNCATED, Arrays.copyOf(ping, 4)),
                datagram("half a packet", DropReason.CORRUPT, half),
                datagram("another program's", DropReason.FOREIGN, text("d1:ad2:id20:abcdefghij")),
                datagram("another version's", DropReason.VERSION, summed(with(with(with(ping, 14, 9), 15, 9), 16, 9))),
                datagram("an altered byte", DropReason.CORRUPT, with(ping, 20, 99)),
                datagram("an unknown message", DropReason.UNKNOWN_MESSAGE, summed(with(ping, 40, 99))),
                datagram("another cluster's", DropReason.CLUSTER, foreign),
                datagram("a byte too many", DropReason.OVERSIZED, Arrays.copyOf(ping, 1501)),
                datagram("far too many", DropReason.OVERSIZED, Arrays.copyOf(ping, 60_000)),
                new Case("our own voice", DropReason.OWN_ADDRESS, HostileInputTest::echo),
                stream("an HTTP request", DropReason.FOREIGN, text("GET / HTTP/1.1\r\n\r\n")),
                stream("a TLS hello", DropReason.FOREIGN, new byte[] {22, 3, 1, 0, 90, 1, 0, 0}),
                stream(
                        "a frame too long",
                        DropReason.OVERSIZED,
                        header(WireFormat.MAX_TCP_BYTES + PacketCipher.ADDED_BYTES + 1)),
                stream("a length below zero", DropReason.OVERSIZED, header(-1)),
                stream("a connection closed at once", DropReason.EMPTY, new byte[0]),
                stream("half a header", DropReason.TRUNCATED, Arrays.copyOf(header(9), 6)),
                stream("half a frame", DropReason.TRUNCATED, frame(ping.length, half)),
                stream("a frame with half a packet", DropReason.CORRUPT, frame(half)),
                stream("a frame with nothing", DropReason.TRUNCATED, frame(new byte[0])),
                stream("a frame of another program", DropReason.FOREIGN, frame(text("hello"))),
                stream("a frame of another cluster", DropReason.CLUSTER, frame(foreign)),
                silence("silence from the start", new byte[0]),
                silence("silence in the midst of a frame", frame(ping.length, half)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void badInputIsCountedAndChangesNothing(Case bad) throws IOException {
        boolean mustTimeOut = bad.name().startsWith("silence");
        GossipDiscovery node = start(Duration.ofMillis(mustTimeOut ? 300 : 30_000));
        node.register(instance("cart", "1"));
        awaitListed(node, "cart", "1");
        await("the members follow the catalog")
                .until(() -> !node.members().get(0).instances().isEmpty());
        List<Member> members = node.members();
        Catalog catalog = node.catalog();
        bad.deed().doTo(node);
        String name = Counters.name(bad.counted());
        await("counted as " + name).until(node.diagnostics()::counters, actual -> actual.get(name) > 0);
        assertThat(rejections(node)).isEqualTo(Map.of(name, 1L));
        assertThat(node.diagnostics().counters()).containsEntry("failures", 0L);
        assertThat(node.members()).isEqualTo(members);
        assertThat(node.catalog()).isSameAs(catalog);
    }

    @Test
    void aNodeKeepsWorkingAfterEveryKindOfBadInput() throws IOException {
        GossipDiscovery node = start(Duration.ofMillis(300));
        List<Case> all = cases().toList();
        for (Case bad : all) {
            bad.deed().doTo(node);
        }
        await("all are counted")
                .until(() ->
                        rejections(node).values().stream().mapToLong(n -> n).sum() == all.size());
        GossipDiscovery two = nodes.startWith(config ->
                config.seeds(node.self().address().toString()).security(it -> it.withMode(SecurityMode.NONE)));
        two.register(instance("stock", "1"));
        awaitAllKnown(node, two);
        awaitListed(node, "stock", "1");
    }

    private GossipDiscovery start(Duration frameTimeout) {
        NodeConfig config =
                NodeConfig.local().cluster(CLUSTER).bind("127.0.0.1", 0).security(it -> it.withMode(SecurityMode.NONE));
        return nodes.add(
                Node.start(config, List.of(), Network.sockets(withFrameTimeout(TcpLimits.DEFAULT, frameTimeout))));
    }

    private static SortedMap<String, Long> rejections(GossipDiscovery node) {
        SortedMap<String, Long> rejections = new TreeMap<>(node.diagnostics().counters());
        rejections.entrySet().removeIf(e -> !e.getKey().startsWith("rejected.") || e.getValue() == 0);
        return rejections;
    }

    private static Case datagram(String name, DropReason counted, byte[] bytes) {
        return new Case(name, counted, node -> throwAt(node, bytes));
    }

    private static Case stream(String name, DropReason counted, byte[] bytes) {
        return new Case(name, counted, node -> {
            try (Socket socket = connected(node)) {
                socket.getOutputStream().write(bytes);
            }
        });
    }

    /** Sends these bytes, then waits until the node closes the connection. */
    private static Case silence(String name, byte[] bytes) {
        return new Case(name, DropReason.TRUNCATED, node -> {
            try (Socket socket = connected(node)) {
                socket.getOutputStream().write(bytes);
                assertThat(socket.getInputStream().read()).as("closed").isEqualTo(-1);
            }
        });
    }

    private static void echo(GossipDiscovery node) throws IOException {
        throwAt(node, packet(CLUSTER, node.self()));
    }

    private static void throwAt(GossipDiscovery node, byte[] bytes) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.send(new DatagramPacket(bytes, bytes.length, socketAddress(node)));
        }
    }

    private static Socket connected(GossipDiscovery node) throws IOException {
        Socket socket = new Socket();
        socket.setSoTimeout(20_000);
        socket.connect(socketAddress(node));
        return socket;
    }

    private static InetSocketAddress socketAddress(GossipDiscovery node) {
        Address address = node.self().address();
        return new InetSocketAddress(address.inet(), address.port());
    }

    private static byte[] packet(String cluster, NodeId sender) {
        PacketWriter writer = new PacketWriter(cluster, 1400);
        writer.begin(sender, WireFormat.ANY_GENERATION, new Message.Ping(1, 1, 0));
        ByteBuffer packet = writer.finish();
        byte[] bytes = new byte[packet.remaining()];
        packet.get(bytes);
        return bytes;
    }

    private static byte[] header(int length) {
        return ByteBuffer.allocate(8).put(text("GDS1")).putInt(length).array();
    }

    private static byte[] frame(byte[] packet) {
        return frame(packet.length, packet);
    }

    private static byte[] frame(int claimed, byte[] packet) {
        return ByteBuffer.allocate(8 + packet.length)
                .put(header(claimed))
                .put(packet)
                .array();
    }

    private static byte[] with(byte[] packet, int index, int value) {
        byte[] changed = packet.clone();
        changed[index] = (byte) value;
        return changed;
    }

    /** Returns the packet with a correct checksum. */
    private static byte[] summed(byte[] packet) {
        CRC32C sum = new CRC32C();
        sum.update(packet, 6, packet.length - 6);
        ByteBuffer.wrap(packet).putInt(2, (int) sum.getValue());
        return packet;
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
