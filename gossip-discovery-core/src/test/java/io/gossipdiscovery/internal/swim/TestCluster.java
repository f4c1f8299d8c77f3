package io.gossipdiscovery.internal.swim;

import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.catalog.records.RecordEncoder;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Nodes that exchange packets in virtual time. Unlike the simulator, it allows packets about
 * members that never existed. All packets to unknown addresses are lost, as if no machine was
 * there.
 */
public final class TestCluster {
    private static final long STEP_NANOS = 1_000_000;

    private final NodeConfig config = NodeConfig.lan();
    private final Map<Address, Swim> nodes = new LinkedHashMap<>();
    private final Map<Address, MemberDecoder> decoders = new LinkedHashMap<>();
    private final Queue<Runnable> arriving = new ArrayDeque<>();
    private long now;
    private PacketTap tap = (transport, from, to, packet) -> {};

    /** Sees each packet that a node sends to a running node. */
    interface PacketTap {
        void sent(TransportKind transport, Address from, Address to, ByteBuffer packet);
    }

    void tap(PacketTap tap) {
        this.tap = tap;
    }

    long nowNanos() {
        return now;
    }

    /** Starts nodes, and waits until they know each other. */
    public static TestCluster of(NodeId... ids) {
        TestCluster cluster = new TestCluster();
        for (NodeId id : ids) {
            cluster.start(id, ids[0]);
        }
        cluster.run(20);
        return cluster;
    }

    public void start(NodeId id, NodeId seed) {
        Random random = new Random(id.address().low());
        MemberDecoder decoder = new MemberDecoder(id.address(), event -> {});
        Swim swim = new Swim(id, config, WireVersions.CURRENT, RecordCodec.HINTS, random, new Sender(id), decoder);
        nodes.put(id.address(), swim);
        decoders.put(id.address(), decoder);
        swim.start(now, List.of());
        swim.setSeeds(now, List.of(seed.address()));
    }

    public Swim node(NodeId id) {
        return nodes.get(id.address());
    }

    public void register(NodeId id, Instance... instances) {
        RecordEncoder encoder = new RecordEncoder(config.labels());
        node(id).setRecords(now, encoder.encode(List.of(instances), List.of()));
    }

    public List<Member> members(NodeId id) {
        return decoders.get(id.address()).members();
    }

    /** Ends a node together with its machine. */
    public void crash(NodeId id) {
        nodes.remove(id.address());
    }

    /** Number of other nodes that consider exactly this process ALIVE or SUSPECT. */
    public long nodesThatKnow(NodeId member) {
        return nodes.values().stream()
                .filter(node -> !node.self().equals(member))
                .filter(node -> live(node).anyMatch(member::equals))
                .count();
    }

    /** Number of members that any node considers ALIVE or SUSPECT. */
    public long knownMembers() {
        return nodes.values().stream().flatMap(this::live).distinct().count();
    }

    private Stream<NodeId> live(Swim node) {
        return members(node.self()).stream().filter(m -> m.status().isLive()).map(Member::id);
    }

    /** Sends rumors in the name of a member. */
    public void send(NodeId from, NodeId to, List<? extends Rumor> rumors) {
        send(from, to, new Message.Gossip(), rumors);
    }

    public void send(NodeId from, NodeId to, Message message, List<? extends Rumor> rumors) {
        PacketWriter writer = new PacketWriter(config.cluster(), WireFormat.MAX_TCP_BYTES);
        int next = 0;
        while (next < rumors.size()) {
            writer.begin(from, to.generation(), message);
            while (next < rumors.size() && writer.add(RumorCodec.encode(rumors.get(next)))) {
                next++;
            }
            nodes.get(to.address()).receive(now, TransportKind.TCP, from.address(), writer.finish());
        }
    }

    public void run(int seconds) {
        long end = now + seconds * 1_000_000_000L;
        while (now < end) {
            now += STEP_NANOS;
            for (int i = arriving.size(); i > 0; i--) {
                arriving.remove().run();
            }
            for (Swim node : nodes.values()) {
                if (node.nextDeadlineNanos() <= now) {
                    node.advance(now);
                }
            }
        }
    }

    /** Delivers the packets of one node, a millisecond after they were sent. */
    private final class Sender implements Outbox {
        private final NodeId from;

        Sender(NodeId from) {
            this.from = from;
        }

        @Override
        public void sendUdp(Address to, ByteBuffer packet) {
            deliver(TransportKind.UDP, to, packet);
        }

        @Override
        public void sendTcp(Address to, ByteBuffer packet) {
            deliver(TransportKind.TCP, to, packet);
        }

        @Override
        public void openLifeline(Address to, ByteBuffer packet) {
            deliver(TransportKind.TCP, to, packet);
        }

        @Override
        public void closeLifeline(Address to) {}

        private void deliver(TransportKind transport, Address to, ByteBuffer packet) {
            if (!nodes.containsKey(to)) {
                return;
            }
            ByteBuffer copy =
                    ByteBuffer.allocate(packet.remaining()).put(packet).flip();
            tap.sent(transport, from.address(), to, copy.duplicate());
            arriving.add(() -> {
                Swim receiver = nodes.get(to);
                Swim sender = nodes.get(from.address());
                if (receiver != null) {
                    receiver.receive(now, transport, from.address(), copy);
                }
                if (receiver != null && sender != null && transport == TransportKind.TCP) {
                    sender.tcpChanged(now, to, TcpOutcome.ACCEPTED);
                }
            });
        }
    }
}
