package io.gossipdiscovery.orders;

import static io.gossipdiscovery.internal.config.Setting.LIFELINES;
import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Three nodes and the packets between them. Nothing happens by itself: the {@link Explorer} decides
 * which packet arrives next, which one is lost, and when time passes.
 */
final class ThreeNodes {
    static final int SIZE = 3;

    /** Time that passes in one step. */
    static final long STEP_NANOS = 25_000_000L;

    /** Generation of nodes that start first. */
    static final long FIRST_GENERATION = 10;

    private static final long START_NANOS = 1_000_000_000L;
    private static final long FORMATION_NANOS = 1_500_000_000L;

    private final NodeConfig config;
    private final ExploredNode[] nodes = new ExploredNode[SIZE];
    private final List<PendingPacket> packets = new ArrayList<>();
    private long now = START_NANOS;
    private int lost;
    private int choices;

    ThreeNodes() {
        NodeConfig lan = NodeConfig.lan();
        config = lan.with(LIFELINES, 0);
        for (int i = 0; i < SIZE; i++) {
            nodes[i] = new ExploredNode(this, i);
        }
    }

    long now() {
        return now;
    }

    ExploredNode node(int index) {
        return nodes[index];
    }

    ExploredNode node(Address address) {
        return nodes[index(address)];
    }

    private static int index(Address address) {
        return (int) (address.low() - ExploredNode.address(0).low());
    }

    /** Number of packets that were lost. */
    int lost() {
        return lost;
    }

    /** Number of choices that were made so far. */
    int choices() {
        return choices;
    }

    void countChoice() {
        choices++;
    }

    /** Returns all different packets on their way, in the order in which they were sent. */
    List<PendingPacket> packets() {
        List<PendingPacket> distinct = new ArrayList<>();
        for (PendingPacket packet : packets) {
            if (distinct.stream().noneMatch(other -> other.hash == packet.hash)) {
                distinct.add(packet);
            }
        }
        return distinct;
    }

    void start(int node, long generation) {
        nodes[node].start(config, generation, List.of(instance("service-" + node)));
    }

    static Instance instance(String service) {
        return Instance.of(service, service + "-1", "10.0.0.9", 80);
    }

    /** Starts some nodes and waits until they agree and have no news left. */
    void form(int count) {
        for (int i = 0; i < count; i++) {
            start(i, FIRST_GENERATION);
        }
        runWithoutFaults(FORMATION_NANOS);
    }

    /** Sends rumors in the name of a node. */
    void forge(int from, int to, Rumor... rumors) {
        PacketWriter packet = new PacketWriter(config.cluster(), WireFormat.MAX_TCP_BYTES);
        long target = nodes[to].swim().self().generation();
        packet.begin(nodes[from].swim().self(), target, new Message.Gossip());
        for (Rumor rumor : rumors) {
            packet.add(RumorCodec.encode(rumor));
        }
        send(from, ExploredNode.address(to), TransportKind.UDP, packet.finish());
    }

    void send(int from, Address to, TransportKind transport, ByteBuffer content) {
        packets.add(new PendingPacket(from, index(to), transport, content, choices));
    }

    void deliver(PendingPacket packet) {
        packets.remove(packet);
        boolean isAccepted = nodes[packet.to].isRunning();
        nodes[packet.to].receive(packet);
        if (isAccepted && packet.transport == TransportKind.TCP) {
            nodes[packet.from].tcpAccepted(packet.to);
        }
    }

    void lose(PendingPacket packet) {
        packets.remove(packet);
        lost++;
    }

    void loseAll() {
        packets.clear();
    }

    /** Lets one step of time pass. */
    void step() {
        run(now + STEP_NANOS, false);
    }

    /** Lets time pass without delivering a packet. */
    void passMillis(long millis) {
        run(now + millis * 1_000_000, false);
    }

    /** Lets time pass. Each packet arrives at once. */
    void runWithoutFaults(long nanos) {
        run(now + nanos, true);
    }

    private void run(long until, boolean isDelivering) {
        while (true) {
            while (isDelivering && !packets.isEmpty()) {
                deliver(packets.get(0));
            }
            ExploredNode next = nextDue(until);
            if (next == null) {
                now = until;
                return;
            }
            now = Math.max(now, next.swim().nextDeadlineNanos());
            next.advance();
        }
    }

    private @Nullable ExploredNode nextDue(long until) {
        ExploredNode next = null;
        long earliest = until + 1;
        for (ExploredNode node : nodes) {
            if (node.isRunning() && node.swim().nextDeadlineNanos() < earliest) {
                next = node;
                earliest = node.swim().nextDeadlineNanos();
            }
        }
        return next;
    }

    /** Hash of the whole state. Equal states have equal hashes. */
    long stateHash() {
        long sum = 0;
        for (PendingPacket packet : packets) {
            sum += packet.hash;
        }
        long hash = WireFormat.mix(sum ^ now) ^ lost;
        for (ExploredNode node : nodes) {
            hash = WireFormat.mix(hash ^ node.stateHash()) + 1;
        }
        return hash;
    }

    /** Whether each node knows the truth about each other one. */
    boolean hasConverged() {
        for (ExploredNode node : nodes) {
            for (int i = 0; i < SIZE && node.isMember(); i++) {
                Member known = node.known(i);
                boolean isCorrect = nodes[i].isMember()
                        ? nodes[i].self().equals(known)
                                && node.swim().viewHash() == nodes[i].swim().viewHash()
                        : known == null || !known.status().isLive();
                if (!isCorrect) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the members that each node knows. */
    String views() {
        StringBuilder text = new StringBuilder();
        for (ExploredNode node : nodes) {
            text.append(node.isRunning() ? node.members() : "not running").append("\n");
        }
        return text.toString();
    }

    /** Returns the id that a node had at first. */
    static NodeId firstId(int node) {
        return new NodeId(ExploredNode.address(node), FIRST_GENERATION);
    }

    static Rumor suspicion(int about, int reporter) {
        return new Rumor.Suspect(firstId(about), 1, firstId(reporter), NO_REPLY);
    }

    static Rumor death(int about, int reporter) {
        return new Rumor.Dead(firstId(about), 1, firstId(reporter), 0, NO_REPLY, null);
    }
}
