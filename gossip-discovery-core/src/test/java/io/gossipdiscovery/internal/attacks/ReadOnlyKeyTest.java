package io.gossipdiscovery.internal.attacks;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.swim.message.TransportKind.TCP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossipdiscovery.internal.attacks.TappedNetwork.Sent;
import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.node.Node;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.report.history.HistoryEntry;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.transport.Frame;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An attacker has the read-only key, and controls the network. */
class ReadOnlyKeyTest {
    /** Is fixed, because a key that is derived from a random one can have the same id. */
    private static final String KEY = "A".repeat(43) + "=";

    private static final String READ_ONLY = EncryptionKey.readOnlyText(KEY);
    private static final NodeId ATTACKER = Outsider.SELF;

    /** What an attacker can try: the key itself, and its bytes as a key of a cluster. */
    private static final List<String> KEYS = List.of(READ_ONLY, READ_ONLY.substring(5));

    private static final List<Message> MESSAGES = List.of(
            new Message.Ping(1, 0, 0),
            new Message.Gossip(),
            new Message.Announcement(),
            new Message.Pull(0),
            new Message.Query(1, "gossip-discovery.settings", new byte[0]),
            new Message.Events(1, 1, 1, 1, true, List.of(new Message.Published("e", new byte[1]))));

    private final TappedCluster cluster = new TappedCluster(KEY, 2);
    private final Node node = cluster.node(1);
    private final Address address = node.self().address();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void itReads() throws IOException {
        NodeClient reader = reader(EncryptionKey.readOnlyText(EncryptionKey.generate()), READ_ONLY);
        assertThat(reader.members(address)).hasSize(2);
        assertThat(reader.request(address, new ReadOnlyRequest.Terminated())).isEmpty();
        assertThat(reader.request(address, new ReadOnlyRequest.Report()).lines())
                .isNotEmpty()
                .noneMatch(line -> line.contains(KEY));
    }

    @Test
    void noNodeStartsWithIt() {
        NodeConfig config = NodeConfig.local().bind("127.0.0.1", 0).key(READ_ONLY);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Node.start(config))
                .withMessageContaining("is a read-only key");
    }

    @Test
    void aNodeRejectsItsPackets() throws IOException {
        long sent = 0;
        for (String key : KEYS) {
            for (Message message : MESSAGES) {
                byte[] udp =
                        cipher(key).encrypt(TransportKind.UDP, attack(message)).array();
                cluster.network.deliver(new Sent(TransportKind.UDP, ATTACKER.address(), address, udp));
                send(Frame.PACKET, cipher(key).encrypt(TCP, attack(message)));
                send(Frame.LIFELINE, cipher(key).encrypt(TCP, attack(message)));
                sent += 3;
            }
        }
        long expected = sent;
        await("all are rejected").until(() -> cluster.rejected(DropReason.UNKNOWN_KEY, DropReason.CORRUPT) == expected);
        assertUnchanged();
    }

    @Test
    void itsRequestsChangeNothing() throws IOException {
        for (Message message : MESSAGES) {
            assertThat(send(Frame.READ_ONLY, cipher(READ_ONLY).encrypt(TCP, attack(message))))
                    .isEmpty();
        }
        ByteBuffer withRumors = attack(new Message.ViewRequest());
        assertThat(send(Frame.READ_ONLY, cipher(READ_ONLY).encrypt(TCP, withRumors)))
                .isNotEmpty();
        assertUnchanged();
    }

    /** Shows that the packets of the other tests are real attacks. */
    @Test
    void withTheKeyOfTheClusterTheSamePacketWorks() throws IOException {
        send(Frame.PACKET, cipher(KEY).encrypt(TCP, attack(new Message.Gossip())));
        await("the attacker is a member")
                .until(() -> node.members().stream().map(Member::id).anyMatch(ATTACKER::equals));
    }

    @Test
    void itDecryptsNeitherPacketsBetweenNodesNorTheAnswersToOthers() throws IOException {
        List<Sent> packets = new ArrayList<>(cluster.network.recorded());
        byte[] answer = send(Frame.READ_ONLY, cipher(KEY).encrypt(TCP, attack(new Message.ViewRequest())));
        byte[] first = new byte[ByteBuffer.wrap(answer).getInt(4)];
        ByteBuffer.wrap(answer).get(8, first);
        packets.add(new Sent(TCP, address, address, first));
        for (Sent packet : packets) {
            cipher(KEY).decrypt(packet.transport(), ByteBuffer.wrap(packet.bytes()));
            for (String key : KEYS) {
                ByteBuffer bytes = ByteBuffer.wrap(packet.bytes());
                assertThatExceptionOfType(InvalidPacketException.class)
                        .isThrownBy(() -> cipher(key).decrypt(packet.transport(), bytes));
            }
        }
    }

    /** The attacker even learns the secret number that the answer must repeat. */
    @Test
    void aReaderWithTheKeyOfTheClusterDoesNotBelieveIt() throws Exception {
        assertThat(readFromFalseNode(KEY).get()).isEmpty();
        for (String key : KEYS) {
            assertThatExceptionOfType(ExecutionException.class)
                    .isThrownBy(readFromFalseNode(key)::get)
                    .withMessageContaining("encrypts with another key");
        }
    }

    private static FutureTask<List<Member>> readFromFalseNode(String key) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Address at = Address.of(server.getInetAddress(), server.getLocalPort());
            FutureTask<List<Member>> reading =
                    new FutureTask<>(() -> reader(KEY).members(at));
            new Thread(reading).start();
            try (Socket client = server.accept()) {
                DataInputStream in = new DataInputStream(client.getInputStream());
                in.readInt(); // the kind of frame
                ByteBuffer request = cipher(KEY).decrypt(TCP, ByteBuffer.wrap(in.readNBytes(in.readInt())));
                NodeId asker = new PacketReader(TappedCluster.NAME)
                        .read(TCP, at, request)
                        .sender();
                PacketWriter answer = new PacketWriter(TappedCluster.NAME, 1400);
                answer.begin(new NodeId(at, 1), asker.generation(), new Message.View(0, true));
                ByteBuffer encrypted = cipher(key).encrypt(TCP, answer.finish());
                client.getOutputStream().write(Frame.PACKET.wrap(encrypted).array());
            }
            return reading;
        }
    }

    /** The answer to a request comes after the node has handled all earlier packets. */
    private void assertUnchanged() throws IOException {
        assertThat(reader(KEY).members(address))
                .allMatch(
                        member -> member.status().isLive() && member.instances().isEmpty())
                .extracting(Member::id)
                .containsExactlyInAnyOrder(node.self(), cluster.node(2).self());
        assertThat(node.history().entries()).noneMatch(entry -> entry.kind() == HistoryEntry.Kind.PUBLISHED);
        assertThat(cluster.network.recorded())
                .filteredOn(it -> !PacketCipher.isRefusal(ByteBuffer.wrap(it.bytes())))
                .noneMatch(it -> it.to().equals(ATTACKER.address()));
    }

    /** A packet that joins, registers a service, and says that node 2 is suspect and has left. */
    private ByteBuffer attack(Message message) {
        NodeId victim = cluster.node(2).self();
        List<Instance> orders = List.of(Instance.of("orders", "stolen", "127.0.0.66", 8080));
        byte[] metadata = TestRecords.encode(new NodeMetadata(1, new TreeMap<>(), orders));
        PacketWriter writer = new PacketWriter(TappedCluster.NAME, 1400);
        writer.begin(ATTACKER, node.self().generation(), message);
        for (Rumor rumor : List.of(
                new Rumor.Alive(ATTACKER, 1),
                new Rumor.Metadata(ATTACKER, 1, metadata),
                new Rumor.Suspect(victim, 99, ATTACKER, FailureEvidence.NO_REPLY),
                new Rumor.Left(victim, 99, 0))) {
            writer.add(RumorCodec.encode(rumor));
        }
        return writer.finish();
    }

    /** Returns what the node sends before it closes the connection. */
    private byte[] send(Frame frame, ByteBuffer packet) throws IOException {
        try (Socket socket = new Socket(address.inet(), address.port())) {
            socket.setSoTimeout(30_000); // only ends a failed test
            socket.getOutputStream().write(frame.wrap(packet).array());
            return socket.getInputStream().readAllBytes();
        }
    }

    private static NodeClient reader(String... keys) {
        return new NodeClient(NodeConfig.lan().cluster(TappedCluster.NAME).security(it -> it.withKeys(List.of(keys))));
    }

    private static PacketCipher cipher(String key) {
        KeyRing keys = KeyRing.parse(List.of(key), TappedCluster.NAME);
        return new PacketCipher(TappedCluster.NAME, keys, new SecureRandom());
    }
}
