package io.gossipdiscovery.internal.node;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.node.Nodes.awaitListed;
import static io.gossipdiscovery.internal.node.Nodes.instance;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.client.NodeClient;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.report.answers.MemberDetails;
import io.gossipdiscovery.internal.report.answers.NodeReport;
import io.gossipdiscovery.internal.report.answers.ReadOnlyRequest;
import io.gossipdiscovery.internal.transport.Frame;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NodeClientTest {
    private static final String KEY = EncryptionKey.generate();

    @RegisterExtension
    final Nodes nodes = new Nodes();

    private final NodeClient reader = new NodeClient(config(KEY));

    @Test
    void eachNodeAnswersWithItsOwnView() throws IOException {
        GossipDiscovery one = encrypted();
        GossipDiscovery two = encrypted();
        one.register(instance("cart", "1"));
        Nodes.awaitListed(one, "cart", "1");
        assertThat(reader.members(one.self().address()).get(0).name()).isEqualTo("cart/1");
        assertThat(reader.members(two.self().address()))
                .singleElement()
                .satisfies(member -> assertThat(member.id()).isEqualTo(two.self()));
    }

    @Test
    void aNodeExplainsADeath() throws IOException {
        GossipDiscovery one = encrypted();
        GossipDiscovery killed = encrypted(one.self().address().toString());
        Address address = killed.self().address();
        Nodes.awaitAllKnown(one, killed);
        killed.close();
        Nodes.awaitStatus(one, address, MemberStatus.DEAD);

        MemberDetails report = reader.request(one.self().address(), new ReadOnlyRequest.Details(address))
                .orElseThrow();
        assertThat(report.status()).isEqualTo(MemberStatus.DEAD);
        assertThat(report.history()).last().asString().contains("declared dead by this node");
        assertThat(reader.request(one.self().address(), new ReadOnlyRequest.Traffic()))
                .hasSize(1);
    }

    @Test
    void aNodeDescribesItselfWithoutItsKey() throws IOException {
        Address node = encrypted().self().address();
        NodeReport report = reader.request(node, new ReadOnlyRequest.Report());
        assertThat(report.settings()).containsEntry("probe.interval", "0.5s");
        assertThat(report.lines()).noneMatch(line -> line.contains(KEY));
    }

    @Test
    void aWrongKeyCausesAWrongKeyException() {
        Address node = encrypted().self().address();
        assertThatExceptionOfType(NodeClient.WrongKeyException.class)
                .isThrownBy(() -> new NodeClient(config(EncryptionKey.generate())).members(node));
        NodeConfig withSeed = config(EncryptionKey.generate()).seeds(node.toString());
        assertThatExceptionOfType(NodeClient.NoSeedException.class)
                .isThrownBy(new NodeClient(withSeed)::catalog)
                .matches(NodeClient.NoSeedException::isRejection);
    }

    @Test
    @Tag("slow")
    void theClientTimesOutIfAServerRespondsByteByByte() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Address address = Address.of("127.0.0.1", server.getLocalPort());
            FutureTask<?> reading = new FutureTask<>(() -> reader.members(address));
            new Thread(reading).start();
            try (Socket socket = server.accept()) {
                byte[] frame =
                        Frame.PACKET.wrap(ByteBuffer.allocate(Frame.MAX_BYTES)).array();
                socket.getOutputStream().write(frame, 0, 8);
                await("the reader gives up").until(() -> !canWrite(socket));
            }
            assertThatExceptionOfType(ExecutionException.class)
                    .isThrownBy(reading::get)
                    .withCauseInstanceOf(SocketTimeoutException.class);
        }
    }

    private static boolean canWrite(Socket socket) {
        try {
            socket.getOutputStream().write(0);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private GossipDiscovery encrypted(String... seeds) {
        return nodes.startWith(config -> config.key(KEY).seeds(seeds));
    }

    private static NodeConfig config(String key) {
        return NodeConfig.lan().cluster("test").key(key);
    }

    @Test
    void theFirstSeedThatAnswersKnowsTheServices() throws IOException {
        GossipDiscovery node = encrypted();
        node.register(instance("cart", "1"));
        awaitListed(node, "cart", "1");
        String seed = node.self().address().toString();
        NodeClient reader = new NodeClient(config(KEY).seeds("127.0.0.1:1", seed));
        assertThat(reader.catalog().services()).containsExactly("cart");
        assertThatIOException().isThrownBy(this.reader::catalog).withMessageStartingWith("Found no address");
    }

    @Test
    void aClientWithTheKeysOfAFinishedRotationIsRejectedOnlyOnce() throws IOException {
        String old = "A".repeat(43) + "=";
        String current = "B".repeat(42) + "A=";
        GossipDiscovery node = nodes.startWith(config -> config.key(current));
        NodeClient client = new NodeClient(config(old)
                .security(it -> it.withKeys(List.of(old, current)))
                .seeds(node.self().address().toString()));

        for (int i = 0; i < 5; i++) {
            client.catalog();
        }

        assertThat(node.diagnostics().counters()).containsEntry("rejected.unknown_key", 1L);
    }

    @Test
    void aViewMayNeedSeveralPackets() throws IOException {
        GossipDiscovery seed = nodes.start();
        Map<String, String> large = Map.of("a", "x".repeat(1000), "b", "y".repeat(1000));
        for (int node = 2; node < 12; node++) {
            GossipDiscovery other = nodes.start(seed);
            for (int i = 0; i < 25; i++) {
                other.register(instance("large", node + "-" + i).withMetadata(large));
            }
        }
        await("registered").until(() -> seed.catalog().all("large").size() == 250);
        NodeClient reader = new NodeClient(NodeConfig.lan().cluster("test"));
        assertThat(reader.members(seed.self().address())).hasSize(11);
    }
}
