package io.gossipdiscovery.internal.attacks;

import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.attacks.TappedNetwork.Sent;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Sends many forged, altered, repeated and diverted packets to nodes that restart now and then. No
 * packet may change anything.
 *
 * <p>To send more than in a usual build: {@code -Dattack.packets=10000000}
 */
class ManyAttacksTest {
    private static final int PACKETS = Integer.getInteger("attack.packets", 100_000);
    private static final long SEED = Long.getLong("attack.seed", 1);
    private static final String CLUSTER = "attacked";
    private static final int NODES = 5;
    private static final int MAX_RECORDED = 20_000;

    /** Number of attacks in 10 ms of virtual time. */
    private static final int BURST = 20;

    /** Number of attacks between two moments at which a node stops or starts. */
    private static final int PHASE = 20_000;

    private static final NodeId STRANGER = new NodeId(Address.parse("10.0.0.66:7946"), 1);

    private final Random random = new Random(SEED);
    private final KeyRing keys = KeyRing.parse(List.of(EncryptionKey.generate()), CLUSTER);
    private final MemoryCluster cluster = new MemoryCluster(NODES, CLUSTER, keys, MAX_RECORDED, random);
    private final PacketCipher wrongKey =
            new PacketCipher(CLUSTER, KeyRing.parse(List.of(EncryptionKey.generate()), CLUSTER), random);

    @Test
    void noPacketOfAnAttackerChangesAnything() {
        cluster.run(5_000);
        for (int sent = 0; sent < PACKETS; ) {
            for (int end = sent + PHASE; sent < end; sent++) {
                if (sent % BURST == 0) {
                    cluster.run(10);
                }
                attack();
            }
            for (MemoryCluster.Node node : cluster.nodes) {
                if (node.isRunning) {
                    assertThat(node.live()).as(node.address + "").isEqualTo(cluster.running());
                }
            }
            stopOrStartOne();
        }
    }

    private void attack() {
        MemoryCluster.Node target = randomNode();
        while (!target.isRunning) {
            target = randomNode();
        }
        Sent packet = switch (random.nextInt(3)) {
            case 0 -> forged(target);
            case 1 -> altered(cluster.recorded());
            default -> cluster.recorded(); // repeated or diverted
        };
        MemoryCluster.State before = target.state();
        target.receive(packet);
        if (!target.state().equals(before)) {
            throw new AssertionError("seed %d: %s changed %s to %s".formatted(SEED, packet, before, target.state()));
        }
    }

    /** Says that a node is dead. Not encrypted, or with another key that has the right id. */
    private Sent forged(MemoryCluster.Node target) {
        PacketWriter writer = new PacketWriter(CLUSTER, 1_400);
        writer.begin(STRANGER, target.state().self().generation(), new Message.Gossip());
        NodeId victim = new NodeId(randomNode().address, NodeId.MAX_GENERATION);
        writer.add(RumorCodec.encode(new Rumor.Dead(victim, 1, STRANGER, 0, NO_REPLY, null)));
        ByteBuffer packet = writer.finish();
        byte[] bytes = new byte[packet.remaining()];
        packet.get(packet.position(), bytes);
        if (random.nextBoolean()) {
            bytes = wrongKey.encrypt(TransportKind.UDP, packet).array();
            bytes[2] = (byte) keys.first().id();
        }
        return new Sent(TransportKind.UDP, STRANGER.address(), target.address, bytes);
    }

    private Sent altered(Sent packet) {
        byte[] bytes = packet.bytes().clone();
        bytes[random.nextInt(bytes.length)] ^= (byte) (1 + random.nextInt(255));
        return packet.withBytes(bytes);
    }

    private void stopOrStartOne() {
        List<MemoryCluster.Node> stopped =
                cluster.nodes.stream().filter(node -> !node.isRunning).toList();
        if (stopped.isEmpty()) {
            randomNode().isRunning = false;
        } else {
            stopped.get(0).start();
        }
    }

    private MemoryCluster.Node randomNode() {
        return cluster.nodes.get(random.nextInt(NODES));
    }
}
