package io.gossipdiscovery.fuzzing;

import io.gossipdiscovery.internal.swim.message.InvalidPacketException;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketReader;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeMetadata;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A node to which everything can happen, and a healthy neighbour. */
final class FuzzedPair implements CheckedNode.Network {
    private static final long MILLI = 1_000_000L;

    /** Time from sending a packet to receiving it. */
    private static final long LATENCY_NANOS = MILLI;

    /** Enough for both nodes to correct everything wrong that they were told. */
    private static final long REST_NANOS = 20_000 * MILLI;

    private final CheckedNode node = new CheckedNode(Packets.SELF, this);
    private final CheckedNode neighbour = new CheckedNode(Packets.PEER, this);
    private final PacketReader reader = new PacketReader(Packets.CLUSTER);

    /** The numbers of the node's latest ping and latest sync request to each address. */
    private final Map<Address, Long> pings = new HashMap<>();

    private final Map<Address, Long> syncs = new HashMap<>();
    private List<Instance> instances = List.of();
    private boolean isConnected = true;
    private long now = 1;

    FuzzedPair() {
        node.swim.start(now, List.of());
        neighbour.swim.start(now, List.of());
        node.swim.setSeeds(now, List.of(Packets.PEER.address()));
        neighbour.swim.setSeeds(now, List.of(Packets.SELF.address()));
    }

    void run(Step step) {
        int argument = step.argument();
        long nanos = (1L << argument % 14) * MILLI; // up to 8 seconds
        switch (step.kind()) {
            case PACKET -> receive(argument, step.packet());
            case WAIT -> runFor(nanos, false);
            case PAUSE -> runFor(nanos, true);
            case CONNECT -> isConnected = argument % 2 == 1;
            case TCP_ACCEPTED -> node.swim.tcpChanged(now, member(argument), TcpOutcome.ACCEPTED);
            case TCP_REFUSED -> node.swim.tcpChanged(now, member(argument), TcpOutcome.REFUSED);
            case LIFELINE_BROKEN -> node.lifelineBroken(now, member(argument));
            case CHECK_NOW -> node.swim.checkNow(now, member(argument));
            case REGISTER -> register(argument);
            case AWAIT_VISIBLE -> node.awaitVisible(now, argument / 255.0, nanos);
            case LEAVE -> node.leave(now);
            case PUBLISH -> node.swim.publish(now, "test", new byte[argument * argument]);
            case QUERY -> node.query(now, nanos);
        }
        node.check();
        neighbour.check();
    }

    private Address member(int number) {
        List<Member> members = node.members();
        return members.get(number % members.size()).id().address();
    }

    private void register(int port) {
        if (!node.isLeaving()) {
            instances = port == 0 ? List.of() : List.of(Instance.of("orders", "1", "10.0.0.1", port));
            node.swim.setRecords(
                    now,
                    Packets.records(new NodeMetadata(1, new TreeMap<>(), instances))
                            .records());
        }
    }

    private void receive(int argument, byte[] bytes) {
        TransportKind transport = argument == 0 ? TransportKind.UDP : TransportKind.TCP;
        byte[] packet = Packets.withValidHeader(bytes);
        Address from = Packets.PEER.address();
        try {
            Packet read = reader.read(transport, from, ByteBuffer.wrap(packet));
            from = read.sender().address();
            if (WireVersions.CURRENT.contains(read.header().version())) {
                packet = answerLatest(read);
            }
        } catch (InvalidPacketException e) {
            // the node has to reject it
        }
        node.swim.receive(now, transport, from, ByteBuffer.wrap(packet));
    }

    /**
     * Returns the packet with numbers that the fuzzer could hardly guess: those of the latest
     * requests, the hash of the view and the generation. They are added to the numbers in the
     * packet, so 0 stands for the right one.
     */
    private byte[] answerLatest(Packet packet) {
        Address sender = packet.sender().address();
        long ping = pings.getOrDefault(sender, 0L);
        long hash = node.swim.viewHash();
        Message message = packet.message();
        if (message instanceof Message.Ping m) {
            message = new Message.Ping(m.sequence(), m.viewHash() + hash, m.knownVersion());
        } else if (message instanceof Message.Pull m) {
            message = new Message.Pull(m.viewHash() + hash);
        } else if (message instanceof Message.Ack m) {
            message = new Message.Ack(m.sequence() + ping, m.viewHash() + hash, m.knownVersion());
        } else if (message instanceof Message.Nack m) {
            message = new Message.Nack(m.sequence() + ping);
        } else if (message instanceof Message.Replaced m) {
            message = new Message.Replaced(m.sequence() + ping, m.generation());
        } else if (message instanceof Message.SyncReply m) {
            long salt = m.salt() + syncs.getOrDefault(sender, 0L);
            message = new Message.SyncReply(salt, m.bucketBits(), m.buckets());
        }
        long target = packet.targetGeneration();
        return Packets.write(
                packet.sender(),
                target == Packets.SELF.generation() ? node.swim.self().generation() : target,
                message,
                packet.rumors());
    }

    @Override
    public void send(CheckedNode from, TransportKind transport, Address to, Packet packet, byte[] bytes) {
        if (from == node && packet.message() instanceof Message.Ping ping) {
            pings.put(to, ping.sequence());
        } else if (from == node && packet.message() instanceof Message.PingRequest request) {
            pings.put(to, request.sequence());
        } else if (from == node && packet.message() instanceof Message.SyncRequest request) {
            syncs.put(to, request.salt());
        }
        CheckedNode other = from == node ? neighbour : node;
        if (isConnected && to.equals(other.address())) {
            other.addArrival(now + LATENCY_NANOS, transport, from.address(), bytes);
        }
    }

    /** Lets time pass. A paused node does nothing meanwhile. */
    private void runFor(long nanos, boolean isPaused) {
        long end = now + nanos;
        while (true) {
            boolean isNeighboursTurn = isPaused || neighbour.nextNanos() < node.nextNanos();
            CheckedNode next = isNeighboursTurn ? neighbour : node;
            if (next.nextNanos() > end) {
                break;
            }
            now = Math.max(now, next.nextNanos());
            next.runNext(now);
        }
        now = end;
    }

    /** Lets the nodes rest, and checks that they see each other as they are. */
    void finish() {
        isConnected = true;
        runFor(REST_NANOS, false);
        for (CheckedNode each : List.of(node, neighbour)) {
            each.check();
            each.checkIdle();
            each.checkView(now);
        }
        if (!node.isLeaving()) {
            List<Instance> served =
                    node.self().metadata().map(NodeMetadata::instances).orElseThrow();
            node.require(served.equals(instances), "serves", served, "instead of", instances);
            checkSees(node, neighbour);
            checkSees(neighbour, node);
        }
    }

    /**
     * Metadata is compared by its version only: if a packet in the name of a member has other
     * metadata with the right version, nobody notices.
     */
    private static void checkSees(CheckedNode one, CheckedNode other) {
        Member truth = other.self();
        for (Member seen : one.members()) {
            if (seen.id().equals(truth.id())) {
                boolean isRight = seen.status() == truth.status()
                        && seen.incarnation() == truth.incarnation()
                        && CheckedNode.version(seen) == CheckedNode.version(truth);
                one.require(isRight, "sees", seen, "and not", truth);
                return;
            }
        }
        one.require(false, "does not see", truth, "but", one.members());
    }
}
