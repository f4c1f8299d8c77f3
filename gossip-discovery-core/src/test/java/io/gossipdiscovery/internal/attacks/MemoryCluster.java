package io.gossipdiscovery.internal.attacks;

import static io.gossipdiscovery.internal.config.Setting.LIFELINES;

import io.gossipdiscovery.internal.attacks.TappedNetwork.Sent;
import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.catalog.records.RecordCodec;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.internal.transport.encryption.KeyRing;
import io.gossipdiscovery.internal.transport.encryption.PacketCipher;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Nodes that encrypt their packets, in one thread and in virtual time. All packets arrive after one
 * millisecond.
 */
final class MemoryCluster {
    private static final long MILLI = 1_000_000;

    final List<Node> nodes = new ArrayList<>();
    private final NodeConfig config;
    private final KeyRing keys;
    private final Random random;

    /** Packets that have arrived. Old ones make room for new ones at random. */
    private final List<Sent> recorded = new ArrayList<>();

    private final int maxRecorded;
    private Queue<Sent> onTheWay = new ArrayDeque<>();
    private long now = MILLI;

    /** The generation of the latest process. Real ones differ, too, because they are random. */
    private long starts;

    MemoryCluster(int size, String cluster, KeyRing keys, int maxRecorded, Random random) {
        NodeConfig lan = NodeConfig.lan().cluster(cluster);
        this.config = lan.with(LIFELINES, 0);
        this.keys = keys;
        this.maxRecorded = maxRecorded;
        this.random = random;
        for (int i = 1; i <= size; i++) {
            nodes.add(new Node(Address.of("10.0.0." + i, 7946)));
        }
        nodes.forEach(Node::start);
    }

    /** Returns a random packet that has arrived. */
    Sent recorded() {
        return recorded.get(random.nextInt(recorded.size()));
    }

    void run(int millis) {
        for (int i = 0; i < millis; i++) {
            now += MILLI;
            Queue<Sent> arriving = onTheWay;
            onTheWay = new ArrayDeque<>();
            arriving.forEach(this::deliver);
            for (Node node : nodes) {
                if (node.isRunning && node.swim.nextDeadlineNanos() <= now) {
                    node.swim.advance(now);
                }
            }
        }
    }

    private void deliver(Sent packet) {
        Node target = node(packet.to());
        if (target.isRunning) {
            target.receive(packet);
            record(packet);
        }
        Node sender = node(packet.from());
        if (packet.transport() == TransportKind.TCP && sender.isRunning) {
            if (target.isRunning) {
                sender.swim.tcpChanged(now, packet.to(), TcpOutcome.ACCEPTED);
            } else {
                sender.swim.tcpChanged(now, packet.to(), TcpOutcome.REFUSED);
            }
        }
    }

    private void record(Sent packet) {
        if (recorded.size() < maxRecorded) {
            recorded.add(packet);
        } else {
            recorded.set(random.nextInt(maxRecorded), packet);
        }
    }

    private Node node(Address address) {
        return nodes.stream().filter(n -> n.address.equals(address)).findFirst().orElseThrow();
    }

    /** Returns the ids of all nodes that run. */
    Set<NodeId> running() {
        return nodes.stream()
                .filter(node -> node.isRunning)
                .map(node -> node.swim.self())
                .collect(Collectors.toSet());
    }

    /** All that a packet may change. */
    record State(NodeId self, long viewHash, long events) {}

    final class Node implements Outbox, MemberListener {
        final Address address;
        boolean isRunning;
        private Swim swim;
        private MemberDecoder decoder;
        private PacketCipher cipher;
        private long events;

        private Node(Address address) {
            this.address = address;
        }

        /** Starts a new process, which knows nothing of earlier ones. */
        void start() {
            starts++;
            cipher = new PacketCipher(config.cluster(), keys, random, () -> Instant.EPOCH.plusNanos(now), () -> now);
            NodeId self = new NodeId(address, starts);
            decoder = new MemberDecoder(address, event -> event.accept(this));
            swim = new Swim(
                    self,
                    config,
                    WireVersions.CURRENT,
                    RecordCodec.HINTS,
                    new Random(random.nextLong()),
                    this,
                    decoder);
            isRunning = true;
            swim.start(now, List.of());
            swim.setSeeds(now, nodes.stream().map(node -> node.address).toList());
        }

        State state() {
            return new State(swim.self(), swim.viewHash(), events);
        }

        Set<NodeId> live() {
            return decoder.members().stream()
                    .filter(member -> member.status().isLive())
                    .map(Member::id)
                    .collect(Collectors.toSet());
        }

        void receive(Sent packet) {
            try {
                ByteBuffer bytes = ByteBuffer.wrap(packet.bytes());
                ByteBuffer decrypted = cipher.decrypt(packet.transport(), bytes);
                swim.receive(now, packet.transport(), packet.from(), decrypted);
            } catch (InvalidPacketException e) {
                // rejected, as in EncryptedTransport
            }
        }

        @Override
        public void sendUdp(Address to, ByteBuffer packet) {
            send(TransportKind.UDP, to, packet);
        }

        @Override
        public void sendTcp(Address to, ByteBuffer packet) {
            send(TransportKind.TCP, to, packet);
        }

        private void send(TransportKind transport, Address to, ByteBuffer packet) {
            byte[] bytes = cipher.encrypt(transport, packet).array();
            onTheWay.add(new Sent(transport, address, to, bytes));
        }

        @Override
        public void openLifeline(Address to, ByteBuffer packet) {
            throw new AssertionError("lifelines are off");
        }

        @Override
        public void closeLifeline(Address to) {
            throw new AssertionError("lifelines are off");
        }

        @Override
        public void memberChanged(Member before, Member after) {
            events++;
        }

        @Override
        public void probeEnded(ProbeResult report) {
            events++;
        }

        @Override
        public void localHealthChanged(int score) {
            events++;
        }

        @Override
        public void isolationChanged(boolean isIsolated) {
            events++;
        }

        @Override
        public void syncStarted() {
            events++;
        }
    }
}
