package io.gossipdiscovery.internal.attacks;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.attacks.TappedNetwork.Sent;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.transport.Frame;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.model.Address;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stranger tries to take the places that a node has for lifelines. */
class LifelinePlacesTest {
    private final TappedCluster cluster = new TappedCluster(EncryptionKey.generate(), 2);

    @BeforeEach
    void awaitLifelines() {
        for (GossipDiscovery node : cluster.nodes()) {
            await("a lifeline is open").until(() -> count(node, "lifelines.opened") > 0);
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void anEmptyPacketGetsNoPlace() throws IOException {
        for (int i = 0; i < 64; i++) {
            assertLifelineIsClosed(new byte[0]);
        }
        cluster.awaitProbes();
        assertThat(count(cluster.node(2), "lifelines.broken"))
                .as("the member's")
                .isZero();
    }

    @Test
    void packetsForAnEarlierProcessGetNoPlace() throws IOException {
        List<Sent> recorded = cluster.network.recorded().stream()
                .filter(sent -> sent.transport() == TransportKind.TCP)
                .toList();
        cluster.node(1).close();
        cluster.start(1);

        assertThat(recorded).isNotEmpty();
        for (Sent sent : recorded) {
            assertLifelineIsClosed(sent.bytes());
        }
    }

    private void assertLifelineIsClosed(byte[] packet) throws IOException {
        Address node = cluster.node(1).self().address();
        try (Socket socket = new Socket(node.inet(), node.port())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream()
                    .write(Frame.LIFELINE.wrap(ByteBuffer.wrap(packet)).array());
            assertThat(socket.getInputStream().read()).as("closed").isEqualTo(-1);
        }
    }

    private static long count(GossipDiscovery node, String name) {
        return node.diagnostics().counters().get(name);
    }
}
