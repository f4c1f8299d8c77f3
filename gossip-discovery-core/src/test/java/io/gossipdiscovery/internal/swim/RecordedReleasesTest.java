package io.gossipdiscovery.internal.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the encrypted packets that nodes of each release have sent to a joining node. Today's
 * node must learn the same from them.
 *
 * <p>A recording never changes after its release. To add one, run this test with {@code
 * -Dwire.record=VERSION}.
 */
class RecordedReleasesTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/wire");
    private static final String CLUSTER = "default";
    private static final String KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

    private static final NodeId AGENT = new NodeId(Address.parse("10.0.0.1:7946"), 1);
    private static final NodeId LEAVING = new NodeId(Address.parse("10.0.0.2:7946"), 2);
    private static final NodeId CRASHING = new NodeId(Address.parse("[2001:db8::3]:7946"), 3);
    private static final NodeId RECEIVER = new NodeId(Address.parse("10.0.0.4:7946"), 4);

    private static final Instance OWN = Instance.of("orders", "orders-1", "10.0.0.1", 8443)
            .withSecure(true)
            .withVersion("2.4.0")
            .withMetadata(Map.of("zone", "zürich-a"));
    private static final Instance DRAINING =
            Instance.of("billing", "billing-1", "billing.example.com", 8080).withStatus(InstanceStatus.DRAINING);
    private static final Instance DEREGISTERED = Instance.of("billing", "billing-2", "10.0.1.2", 8080);

    static List<Path> recordings() throws IOException {
        String version = System.getProperty("wire.record");
        if (version != null) {
            Files.write(RECORDINGS.resolve(version + ".txt"), record(), StandardOpenOption.CREATE_NEW);
        }
        try (Stream<Path> files = Files.list(RECORDINGS)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void aNodeUnderstandsWhatTheReleaseSent(Path recording) throws IOException {
        TestCluster alone = new TestCluster();
        alone.start(RECEIVER, AGENT);
        Swim node = alone.node(RECEIVER);

        List<Message> messages = replay(recording, node);

        List<Member> members = alone.members(RECEIVER);
        Catalog catalog = new CatalogKeeper().update(members, 0);
        assertThat(catalog.all("orders")).map(CatalogEntry::instance).containsExactly(OWN);
        assertThat(catalog.all("billing")).map(CatalogEntry::instance).containsExactly(DRAINING);
        assertThat(members)
                .flatMap(Member::problems)
                .containsExactly(new NodeProblem(ProblemKind.BRIDGE_OPEN, "port 8500"));
        assertThat(members)
                .filteredOn(it -> it.status() == MemberStatus.LEFT)
                .map(Member::id)
                .containsExactly(LEAVING);
        // No time passes in a replay, so the suspicion does not expire.
        assertThat(members)
                .filteredOn(it -> it.status() == MemberStatus.SUSPECT)
                .map(Member::id)
                .containsExactly(CRASHING);
        assertThat(messages).noneMatch(Message.Unknown.class::isInstance).anyMatch(Message.Events.class::isInstance);
    }

    private static List<Message> replay(Path recording, Swim node) throws IOException {
        PacketCipher cipher = cipher();
        List<Message> messages = new ArrayList<>();
        for (String line : Files.readAllLines(recording)) {
            if (!line.startsWith("#")) {
                String[] fields = line.split(" ");
                TransportKind transport = TransportKind.valueOf(fields[0]);
                Address from = Address.parse(fields[1]);
                ByteBuffer packet =
                        cipher.decrypt(transport, ByteBuffer.wrap(HexFormat.of().parseHex(fields[3])));
                messages.add(new PacketReader(CLUSTER)
                        .read(transport, from, packet.duplicate())
                        .message());
                node.receive(0, transport, from, packet);
            }
        }
        return messages;
    }

    private static List<String> record() {
        List<String> lines =
                new ArrayList<>(List.of("# transport, sender, message, encrypted packet. See RecordedReleasesTest."));
        Map<Address, PacketCipher> ciphers = new HashMap<>();
        TestCluster cluster = TestCluster.of(AGENT, LEAVING, CRASHING);
        cluster.tap((transport, from, to, packet) -> {
            if (to.equals(RECEIVER.address())) {
                lines.add(line(ciphers.computeIfAbsent(from, it -> cipher()), transport, from, packet));
            }
        });
        Swim agent = cluster.node(AGENT);

        announce(cluster, List.of(OWN, DRAINING, DEREGISTERED));
        cluster.run(5);
        cluster.start(RECEIVER, AGENT);
        cluster.run(3);
        announce(cluster, List.of(OWN, DRAINING));
        cluster.run(1);
        announce(cluster, List.of(OWN, DRAINING), new NodeProblem(ProblemKind.BRIDGE_OPEN, "port 8500"));
        agent.publish(cluster.nowNanos(), "prices", new byte[] {42});
        cluster.crash(CRASHING);
        cluster.run(10);
        cluster.node(LEAVING).leave(cluster.nowNanos(), 0);
        cluster.run(1);
        return lines;
    }

    private static void announce(TestCluster cluster, List<Instance> instances, NodeProblem... problems) {
        // The label makes the metadata large enough for deltas.
        RecordEncoder encoder = new RecordEncoder(new TreeMap<>(Map.of("notes", "x".repeat(300))));
        cluster.node(AGENT).setRecords(cluster.nowNanos(), encoder.encode(instances, List.of(problems)));
    }

    private static String line(PacketCipher cipher, TransportKind transport, Address from, ByteBuffer packet) {
        Message message = new PacketReader(CLUSTER)
                .read(transport, from, packet.duplicate())
                .message();
        return "%s %s %s %s"
                .formatted(
                        transport,
                        from,
                        message.getClass().getSimpleName(),
                        HexFormat.of()
                                .formatHex(cipher.encrypt(transport, packet).array()));
    }

    private static PacketCipher cipher() {
        return new PacketCipher(CLUSTER, KeyRing.parse(List.of(KEY), CLUSTER), new SecureRandom());
    }
}
