package io.gossipdiscovery.internal.upgrade;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.internal.join.SeedAnswer;
import io.gossipdiscovery.internal.node.Network;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.node.Nodes;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.transport.Frame;
import io.gossipdiscovery.internal.transport.Transport;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real nodes on real sockets, some of which send the packets of an invented later release. */
class MixedReleasesTest {
    private static final String CLUSTER = "test";
    private static final String KEY = EncryptionKey.generate();
    private static final WireVersions LATER = new WireVersions(2, 3);
    private static final NodeId STRANGER = new NodeId(Address.parse("127.0.0.9:7946"), 1);
    private static final String CONFLICT =
            "it speaks wire versions 2 to 3 and this node speaks version 1, so upgrade gossip-discovery here";

    @RegisterExtension
    final Nodes nodes = new Nodes();

    private final PrintStream console = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    @BeforeEach
    void captureTheLog() {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void restoreTheConsole() {
        System.setErr(console);
        console.print(log.toString(StandardCharsets.UTF_8));
    }

    @Test
    void anEncryptedClusterWorksWithALaterRelease() throws IOException {
        Node old = start(KEY, Network.SOCKETS);
        Node later = start(KEY, pretending(new WireVersions(1, 2), KEY), address(old));
        old.register(Nodes.instance("orders", "old"));
        later.register(Nodes.instance("orders", "later"));

        Nodes.awaitListed(old, "orders", "old", "later");
        Nodes.awaitListed(later, "orders", "old", "later");
        assertThat(new NodeClient(config(KEY)).members(old.self().address())).hasSize(2);
        assertThat(count(old, "version") + count(old, "malformed") + count(old, "truncated"))
                .isZero();
        assertThat(loggedConflicts()).isEmpty();
    }

    /** Each of the two nodes takes the other one for a later release. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConflictIsLoggedOnceOnBothSides(boolean hasKey) {
        String key = hasKey ? KEY : "plain";
        Node seed = start(key, pretending(LATER, key));
        Node joiner = start(key, pretending(LATER, key), address(seed));

        await("several packets").until(() -> count(seed, "version") > 2 && count(joiner, "version") > 2);

        assertThat(loggedConflicts())
                .containsExactlyInAnyOrder(
                        "Cannot exchange packets with " + address(seed) + ": " + CONFLICT,
                        "Cannot exchange packets with " + address(joiner) + ": " + CONFLICT);

        assertThat(seed.history().activity().rejections())
                .anyMatch(it -> it.reason().equals("VERSION"));
    }

    @Test
    void aStrangerCannotCauseAConflict() throws IOException {
        Node node = start(KEY, Network.SOCKETS);
        ByteBuffer plain = write(new Packet.Header(2, LATER, STRANGER, 0), new Message.Ping(1, 1, 0));
        PacketWriter writer = new PacketWriter(CLUSTER, 1400);
        writer.begin(STRANGER, 0, new Message.Ping(1, 1, 0));
        ByteBuffer altered = cipher(KEY).encrypt(TransportKind.UDP, writer.finish());
        for (int at = 25; at < 28; at++) { // turns the three encrypted versions from 1 to 2
            altered.put(at, (byte) (altered.get(at) ^ 3));
        }
        try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0))) {
            Address to = node.self().address();
            for (ByteBuffer packet : List.of(plain, altered)) {
                socket.send(new DatagramPacket(packet.array(), packet.remaining(), to.inet(), to.port()));
            }
        }

        await("both are dropped").until(() -> count(node, "not_encrypted") == 1 && count(node, "corrupt") == 1);
        assertThat(count(node, "version")).isZero();
        assertThat(loggedConflicts()).isEmpty();
    }

    @Test
    void aLaterClientLearnsWhyItGetsNoAnswer() throws IOException {
        Address node = start(KEY, Network.SOCKETS).self().address();
        Packet.Header both = new Packet.Header(1, new WireVersions(1, 2), STRANGER, 0);

        assertThat(ask(node, both, new Message.ViewRequest()).header().version())
                .isEqualTo(1);
        for (Packet answer : List.of(
                ask(node, both, new Message.Unknown()),
                ask(node, new Packet.Header(2, LATER, STRANGER, 0), new Message.ViewRequest()))) {
            assertThat(answer.header().isVersionNotice()).isTrue();
            assertThat(answer.header().spoken()).isEqualTo(WireVersions.CURRENT);
        }
    }

    @Test
    void aSeedWithoutACommonVersionRejectsAStartingNode() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Address seed = Address.of(server.getInetAddress(), server.getLocalPort());
            FutureTask<SeedAnswer> answer =
                    new FutureTask<>(() -> new NodeClient(config(KEY)).identify(seed, STRANGER.address()));
            new Thread(answer).start();
            try (Socket client = server.accept()) {
                PacketCipher cipher = cipher(KEY);
                DataInputStream in = new DataInputStream(client.getInputStream());
                in.readInt(); // the kind of frame
                NodeId asker = read(cipher.decrypt(TransportKind.TCP, ByteBuffer.wrap(in.readNBytes(in.readInt()))))
                        .sender();
                ByteBuffer notice = write(
                        new Packet.Header(WireVersions.NONE, LATER, new NodeId(seed, 1), asker.generation()),
                        new Message.Unknown());
                client.getOutputStream()
                        .write(Frame.PACKET
                                .wrap(cipher.encrypt(TransportKind.TCP, notice))
                                .array());

                assertThat(answer)
                        .succeedsWithin(Duration.ofMinutes(1))
                        .isEqualTo(SeedAnswer.of(SeedAnswer.Kind.REJECTED, CONFLICT));
            }
        }
    }

    private static Packet ask(Address node, Packet.Header header, Message request) throws IOException {
        PacketCipher cipher = cipher(KEY);
        byte[] bytes = cipher.encrypt(TransportKind.TCP, write(header, request)).array();
        try (Socket socket = new Socket(node.inet(), node.port())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeBytes("GDV1");
            out.writeInt(bytes.length);
            out.write(bytes);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.readInt(); // the kind of frame
            ByteBuffer answer = ByteBuffer.wrap(in.readNBytes(in.readInt()));
            return read(cipher.decrypt(TransportKind.TCP, answer));
        }
    }

    /**
     * Returns sockets that give each packet these versions, a new message, a new rumor and new
     * fields.
     */
    private static Network pretending(WireVersions versions, String key) {
        PacketCipher cipher = cipher(key);
        return (eventLoop, ip, port) -> {
            Transport sockets = Network.SOCKETS.bind(eventLoop, ip, port);
            InvocationHandler rewriting = (proxy, method, arguments) -> {
                if (arguments != null && arguments[arguments.length - 1] instanceof ByteBuffer packet) {
                    TransportKind kind = method.getName().equals("sendUdp") ? TransportKind.UDP : TransportKind.TCP;
                    ByteBuffer later = rewrite(read(cipher.decrypt(kind, packet)), versions);
                    arguments[arguments.length - 1] = cipher.encrypt(kind, later);
                }
                return method.invoke(sockets, arguments);
            };
            return (Transport) Proxy.newProxyInstance(
                    Transport.class.getClassLoader(), new Class<?>[] {Transport.class}, rewriting);
        };
    }

    private static ByteBuffer rewrite(Packet packet, WireVersions versions) {
        boolean isNotice = packet.header().isVersionNotice();
        int version = isNotice ? WireVersions.NONE : versions.lowest();
        PacketWriter writer = new PacketWriter(CLUSTER, 1400);
        writer.begin(
                new Packet.Header(version, versions, packet.sender(), packet.targetGeneration()),
                packet.message() instanceof Message.Gossip ? new Message.Unknown() : packet.message());
        writer.add(new byte[] {(byte) 200, 2, -1, -1}); // a new rumor
        for (var rumor : packet.rumors()) {
            byte[] bytes = RumorCodec.encode(rumor);
            bytes[1]++; // the rumors here are short enough for a length of one byte
            writer.add(Arrays.copyOf(bytes, bytes.length + 1));
        }
        return writer.finish();
    }

    private static ByteBuffer write(Packet.Header header, Message message) {
        PacketWriter writer = new PacketWriter(CLUSTER, 1400);
        writer.begin(header, message);
        return writer.finish();
    }

    private static Packet read(ByteBuffer packet) {
        return new PacketReader(CLUSTER).read(TransportKind.TCP, STRANGER.address(), packet);
    }

    private Node start(String key, Network network, String... seeds) {
        return nodes.add(Node.start(config(key).seeds(seeds), List.of(), network));
    }

    private List<String> loggedConflicts() {
        BackgroundLog.flush();
        return Pattern.compile("Cannot exchange packets with .* speaks wire .*")
                .matcher(log.toString(StandardCharsets.UTF_8))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static NodeConfig config(String key) {
        NodeConfig config = NodeConfig.local().cluster(CLUSTER).bind("127.0.0.1", 0);
        return key.equals("plain") ? config.security(it -> it.withMode(SecurityMode.NONE)) : config.key(key);
    }

    private static PacketCipher cipher(String key) {
        return new PacketCipher(CLUSTER, KeyRing.parse(List.of(key), CLUSTER), new SecureRandom());
    }

    private static String address(Node node) {
        return node.self().address().toString();
    }

    private static long count(Node node, String reason) {
        return node.diagnostics().counters().get("rejected." + reason);
    }
}
