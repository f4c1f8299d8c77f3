package io.gossipdiscovery.internal.attacks;

import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.internal.attacks.TappedNetwork.Sent;
import io.gossipdiscovery.internal.catalog.records.TestRecords;
import io.gossipdiscovery.internal.node.Nodes;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.transport.encryption.EncryptionKey;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * A stranger who knows everything about a cluster of three nodes, except its key. Node 3 serves
 * "orders", and the others call it.
 */
final class Outsider {
    static final NodeId SELF = new NodeId(Address.parse("127.0.0.66:7946"), 1);
    static final int VICTIM = 3;

    private static final int INVENTED_MEMBERS = 1_000;

    private final TappedCluster cluster;
    private final PacketCipher wrongKey;
    private long sent;

    Outsider(TappedCluster cluster) {
        this.cluster = cluster;
        KeyRing keys = KeyRing.parse(List.of(EncryptionKey.generate()), TappedCluster.NAME);
        this.wrongKey = new PacketCipher(TappedCluster.NAME, keys, new SecureRandom());
    }

    /** Returns the number of packets that all nodes together have got from this outsider. */
    long sent() {
        return sent;
    }

    void accuse() {
        sendToCallers(new Rumor.Suspect(victim().id(), victim().incarnation(), SELF, NO_REPLY));
    }

    void declareDeadWithInventedWitnesses() {
        sendToCallers(dead(victim().id(), victim().incarnation()));
    }

    void sendLeaveMessage() {
        sendToCallers(new Rumor.Left(victim().id(), victim().incarnation(), 0));
    }

    /** No restart has a higher generation than this. */
    void declareAllGenerationsDead() {
        sendToCallers(dead(last(victim().id()), 1));
    }

    void makeEachNodeAlone() {
        for (GossipDiscovery node : cluster.nodes()) {
            Rumor[] others = cluster.nodes().stream()
                    .filter(other -> other != node)
                    .map(other -> dead(last(other.self()), 1))
                    .toArray(Rumor[]::new);
            sendRumors(node, others);
        }
    }

    void redirectCalls() {
        long version = victim().metadata().orElseThrow().version() + 1;
        sendToCallers(orders(victim().id(), version));
    }

    void redirectCallsForever() {
        sendToCallers(orders(last(victim().id()), 1));
    }

    /** Joins as a node that serves "orders", and removes the other one. */
    void becomeTheOnlyChoice() {
        sendToCallers(new Rumor.Alive(SELF, 1), orders(SELF, 1), dead(last(victim().id()), 1));
    }

    void inventMembers() {
        List<Rumor> invented = new ArrayList<>();
        for (int i = 0; i < INVENTED_MEMBERS; i++) {
            invented.add(new Rumor.Alive(invented(i), 1));
        }
        sendToCallers(invented.toArray(Rumor[]::new));
    }

    /** Fills the memory of the nodes. */
    void inventLargeServices() {
        List<Instance> instances = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            instances.add(Nodes.instance("large" + i, "x".repeat(100)));
        }
        byte[] large = TestRecords.encode(new NodeMetadata(1, new TreeMap<>(), instances));
        sendToCallers(new Rumor.Metadata(invented(0), 1, large));
    }

    private Member victim() {
        Address address = cluster.node(VICTIM).self().address();
        return Nodes.member(cluster.node(1), address).orElseThrow();
    }

    private static NodeId last(NodeId node) {
        return new NodeId(node.address(), NodeId.MAX_GENERATION);
    }

    private static NodeId invented(int i) {
        return new NodeId(Address.of("127.9." + i / 250 + "." + (1 + i % 250), 7946), 1);
    }

    private static Rumor dead(NodeId node, long incarnation) {
        return new Rumor.Dead(node, incarnation, invented(1), 0, FailureEvidence.CONNECTION_REFUSED, invented(2));
    }

    /** Metadata of a node that serves "orders" at the address of the outsider. */
    private static Rumor orders(NodeId owner, long version) {
        Instance ours = Instance.of("orders", "stolen", SELF.address().host(), 8080);
        NodeMetadata metadata = new NodeMetadata(version, new TreeMap<>(), List.of(ours));
        return new Rumor.Metadata(owner, version, TestRecords.encode(metadata));
    }

    private void sendToCallers(Rumor... rumors) {
        sendRumors(cluster.node(1), rumors);
        sendRumors(cluster.node(2), rumors);
    }

    private void sendRumors(GossipDiscovery node, Rumor... rumors) {
        send(TransportKind.TCP, SELF.address(), node, new Message.Gossip(), rumors);
    }

    /** Sends a packet as it is, encrypted with another key, and as if that were the right key. */
    void send(TransportKind transport, Address from, GossipDiscovery to, Message message, Rumor... rumors) {
        PacketWriter writer = new PacketWriter(TappedCluster.NAME, WireFormat.MAX_TCP_BYTES);
        NodeId sender = new NodeId(from, SELF.generation());
        writer.begin(sender, to.self().generation(), message);
        for (Rumor rumor : rumors) {
            assertThat(writer.add(RumorCodec.encode(rumor))).isTrue();
        }
        ByteBuffer plain = writer.finish();
        byte[] encrypted = bytes(wrongKey.encrypt(transport, plain));
        byte[] disguised = encrypted.clone();
        disguised[2] = (byte) PacketCipher.keyId(ByteBuffer.wrap(seen()));
        for (byte[] packet : List.of(encrypted, disguised, bytes(plain))) {
            cluster.network.deliver(new Sent(transport, from, to.self().address(), packet));
            sent++;
        }
    }

    /** A packet of the cluster, which tells the outsider the id of the right key. */
    private byte[] seen() {
        return cluster.network.recorded().get(0).bytes();
    }

    private static byte[] bytes(ByteBuffer packet) {
        byte[] bytes = new byte[packet.remaining()];
        packet.get(packet.position(), bytes);
        return bytes;
    }
}
