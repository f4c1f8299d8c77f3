package io.gossipdiscovery.internal.attacks;

import static io.gossipdiscovery.internal.common.Waiting.await;
import static io.gossipdiscovery.internal.node.Nodes.awaitListed;
import static io.gossipdiscovery.internal.node.Nodes.instance;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.attacks.TappedNetwork.Sent;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An attacker on the way diverts, alters and repeats all packets of a running cluster, but has no
 * key. As long as some packets arrive, no node becomes suspect.
 */
@Tag("slow")
class WiretapTest {
    private static final Random RANDOM = new Random(Long.getLong("sim.seed", 1));

    private static final int NODES = 4;
    private static final Address ATTACKER = Address.parse("127.0.0.66:7946");

    private static TappedCluster cluster;

    /** What the attacker does with each packet, and how the nodes count the result. */
    private record Attack(String name, DropReason counted, Function<Sent, List<Sent>> deed) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Attack> attacks() {
        return Stream.of(
                new Attack(
                        "UDP from node 1 to node 4 goes to node 2",
                        DropReason.WRONG_GENERATION,
                        sent -> isUdp(sent) && isWay(sent, 1, 4) ? divert(sent, 2) : List.of(sent)),
                new Attack(
                        "UDP and TCP from node 1 to node 4 go to node 2",
                        DropReason.WRONG_GENERATION,
                        sent -> isWay(sent, 1, 4) ? divert(sent, 2) : List.of(sent)),
                new Attack(
                        "all UDP to node 4 goes to some other node",
                        DropReason.WRONG_GENERATION,
                        sent -> isUdp(sent) && sent.to().equals(address(4))
                                ? divert(sent, 1 + random(NODES - 1))
                                : List.of(sent)),
                new Attack(
                        "all UDP from node 4 goes to some other node",
                        DropReason.WRONG_GENERATION,
                        sent -> isUdp(sent) && sent.from().equals(address(4))
                                ? divert(sent, 1 + random(NODES - 1))
                                : List.of(sent)),
                new Attack("all nodes get a copy of each packet", DropReason.WRONG_GENERATION, WiretapTest::copyToAll),
                new Attack(
                        "each packet arrives twice",
                        DropReason.REPEATED,
                        sent -> List.of(sent, sent.withTo(sent.to()))),
                new Attack(
                        "a copy of each datagram arrives first, from the attacker",
                        DropReason.REPEATED,
                        sent -> isUdp(sent) ? List.of(sent.withFrom(ATTACKER), sent.withTo(sent.to())) : List.of(sent)),
                new Attack(
                        "an altered copy of each packet arrives first",
                        DropReason.CORRUPT,
                        sent -> List.of(sent.withBytes(alter(sent.bytes())), sent)));
    }

    @BeforeAll
    static void start() {
        cluster = new TappedCluster(EncryptionKey.generate(), NODES);
        cluster.node(4).register(instance("orders", "4"));
        cluster.nodes().forEach(node -> awaitListed(node, "orders", "4"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource("attacks")
    void allNodesStayAliveForEachOther(Attack attack) {
        List<Catalog> catalogs = cluster.catalogs();
        long rejected = cluster.rejected(attack.counted());
        cluster.changes.clear();
        cluster.network.attack(attack.deed());
        for (int i = 0; i < 3; i++) {
            cluster.awaitProbes();
        }
        await("the attack is counted").until(() -> cluster.rejected(attack.counted()) > rejected);
        cluster.network.attack(List::of);
        assertThat(cluster.changes.all()).isEmpty();
        assertThat(cluster.catalogs()).isEqualTo(catalogs);
    }

    private static boolean isUdp(Sent sent) {
        return sent.transport() == TransportKind.UDP;
    }

    private static boolean isWay(Sent sent, int from, int to) {
        return sent.from().equals(address(from)) && sent.to().equals(address(to));
    }

    private static List<Sent> divert(Sent sent, int node) {
        return List.of(sent.withTo(address(node)));
    }

    private static List<Sent> copyToAll(Sent sent) {
        List<Sent> copies = new ArrayList<>(List.of(sent));
        for (int node = 1; node <= NODES; node++) {
            if (!sent.to().equals(address(node))) {
                copies.add(sent.withTo(address(node)));
            }
        }
        return copies;
    }

    /** Changes one bit, but none of those that name the key. */
    private static byte[] alter(byte[] packet) {
        byte[] altered = packet.clone();
        altered[3 + random(packet.length - 3)] ^= (byte) (1 << random(Byte.SIZE));
        return altered;
    }

    private static Address address(int node) {
        return cluster.node(node).self().address();
    }

    private static int random(int bound) {
        return RANDOM.nextInt(bound);
    }
}
