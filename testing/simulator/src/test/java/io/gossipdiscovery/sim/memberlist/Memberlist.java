package io.gossipdiscovery.sim.memberlist;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.Outbox;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.sim.Protocol;
import io.gossipdiscovery.sim.memberlist.Message.Kind;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * One node of the model. It differs from the real memberlist only where that hardly matters or
 * helps memberlist: nodes that start together do not probe together, a failed join is repeated, and
 * a restarted node has a new name.
 *
 * <p>After a pause, timers run before packets are read, as in a Go process.
 */
final class Memberlist implements Protocol {
    /** Time until a failed join is repeated, like {@code retry-join} of an agent. */
    private static final Duration RETRY_JOIN = Duration.ofSeconds(30);

    /** If nodes know each other from the start, they learn of each other after this time. */
    private static final Duration KNOWS_ALL_DELAY = Duration.ofMillis(1);

    /** Time that a leaving node stays, so that its message can spread. */
    private static final Duration LEAVE_DELAY = Duration.ofSeconds(1);

    private final MemberlistModel model;
    private final Settings settings;
    private final RandomGenerator random;
    private final Outbox outbox;
    private final MemberListener listener;
    private final Timers timers = new Timers();
    private final BroadcastQueue broadcasts;
    private final Awareness awareness;
    private final NodeList nodes;
    private final Sender sender;
    private final Prober prober;
    private long gossipPhaseNanos;
    private boolean isGossipSet;

    Memberlist(
            MemberlistModel model,
            NodeId self,
            RandomGenerator random,
            Outbox outbox,
            MemberListener listener) {
        this.model = model;
        this.settings = model.settings();
        this.random = random;
        this.outbox = outbox;
        this.listener = listener;
        this.awareness = new Awareness(settings.awarenessMaxMultiplier(), listener);
        this.nodes = new NodeList(model, self, timers, random, listener, awareness);
        this.broadcasts = nodes.broadcasts();
        this.sender = new Sender(settings, outbox, broadcasts);
        this.prober = new Prober(settings, timers, nodes, sender, awareness);
    }

    @Override
    public void start(long nowNanos) {
        timers.setTime(nowNanos);
        gossipPhaseNanos = nowNanos + random.nextLong(settings.gossipInterval().toNanos());
        timers.schedule(random.nextLong(settings.probeInterval().toNanos()), prober::tick);
        timers.schedule(random.nextLong(settings.pushPullInterval().toNanos()), this::pushPullTick);
        if (model.knowsAll()) {
            timers.schedule(KNOWS_ALL_DELAY.toNanos(), nodes::addAll);
        }
        nodes.start();
        scheduleGossip();
    }

    @Override
    public void setSeeds(long nowNanos, List<Address> seeds) {
        timers.setTime(nowNanos);
        if (!model.knowsAll()) {
            join(seeds);
        }
    }

    private void join(List<Address> seeds) {
        if (nodes.size() > 1 || seeds.isEmpty()) {
            return;
        }
        for (Address seed : seeds) {
            if (!seed.equals(nodes.self().id.address())) {
                pushPull(seed, true);
            }
        }
        timers.schedule(RETRY_JOIN.toNanos(), () -> join(seeds));
    }

    @Override
    public void setInstances(long nowNanos, List<Instance> instances) {
        timers.setTime(nowNanos);
        nodes.metadata(
                model.metadataStore().next(nodes.self().id, nodes.self().metadata, instances));
        scheduleGossip();
    }

    @Override
    public void leave(long nowNanos) {
        timers.setTime(nowNanos);
        nodes.leave();
        timers.schedule(LEAVE_DELAY.toNanos(), listener::leaveCompleted);
        scheduleGossip();
    }

    @Override
    public void receive(long nowNanos, TransportKind transport, Address from, ByteBuffer packet) {
        advance(nowNanos);
        int kind = packet.get(packet.position());
        if (kind == Kind.PUSH_PULL.ordinal()) {
            handlePushPull(from, packet);
        } else if (kind == Message.COMPOUND) {
            packet.get();
            for (int rest = packet.get() & 0xff; rest > 0; rest--) {
                int bytes = packet.getShort();
                ByteBuffer message = packet.slice().limit(bytes);
                packet.position(packet.position() + bytes);
                handle(transport, from, Message.read(message, settings));
            }
        } else {
            handle(transport, from, Message.read(packet, settings));
        }
        scheduleGossip();
    }

    private void handle(TransportKind transport, Address from, Message message) {
        switch (message.kind()) {
            case PING -> prober.pinged(transport, from, message);
            case INDIRECT_PING -> prober.asked(message);
            case ACK -> prober.acked((int) message.number());
            case NACK -> prober.nacked((int) message.number());
            case SUSPECT -> nodes.suspectNode(message);
            case ALIVE -> nodes.aliveNode(message);
            case DEAD -> nodes.deadNode(message);
            default -> throw new IllegalStateException("no such message: " + message);
        }
    }

    @Override
    public void advance(long nowNanos) {
        timers.setTime(nowNanos);
        timers.fireDue();
        scheduleGossip();
    }

    @Override
    public long nextDeadlineNanos() {
        return timers.nextNanos();
    }

    @Override
    public NodeId self() {
        return nodes.self().id;
    }

    @Override
    public List<Member> members() {
        return nodes.members();
    }

    @Override
    public int localHealth() {
        return awareness.score();
    }

    /**
     * Starts the next round of gossip if there is something to send. The real memberlist runs empty
     * rounds, too.
     */
    private void scheduleGossip() {
        sender.setClusterSize(nodes.size());
        if (!isGossipSet && !broadcasts.isEmpty()) {
            isGossipSet = true;
            long interval = settings.gossipInterval().toNanos();
            long since = Math.floorMod(timers.nowNanos() - gossipPhaseNanos, interval);
            timers.schedule(interval - since, this::gossip);
        }
    }

    private void gossip() {
        isGossipSet = false;
        long forgotten = timers.nowNanos() - settings.gossipToTheDeadTime().toNanos();
        List<Peer> receivers =
                nodes.sample(
                        settings.gossipNodes(), p -> !p.isGone() || p.changedAtNanos >= forgotten);
        for (Peer peer : receivers) {
            if (!sender.gossip(peer.id.address())) {
                return;
            }
        }
    }

    private void pushPullTick() {
        timers.schedule(settings.pushPullNanos(nodes.size()), this::pushPullTick);
        for (Peer peer : nodes.sample(1, p -> p.status == MemberStatus.ALIVE)) {
            pushPull(peer.id.address(), true);
        }
    }

    private void pushPull(Address to, boolean wantsReply) {
        List<Peer> peers = nodes.peers();
        ByteBuffer stream = ByteBuffer.allocate(settings.pushPullBytes(peers.size()));
        stream.put((byte) Kind.PUSH_PULL.ordinal()).put((byte) (wantsReply ? 1 : 0));
        stream.putInt(peers.size());
        for (Peer peer : peers) {
            Message.write(peer.id, stream);
            stream.put((byte) peer.status.ordinal());
            stream.putInt((int) peer.incarnation).putShort((short) peer.metadata.version());
        }
        outbox.sendTcp(to, stream.position(0));
    }

    private void handlePushPull(Address from, ByteBuffer stream) {
        stream.get();
        if (stream.get() != 0) {
            pushPull(from, false);
        }
        for (int rest = stream.getInt(); rest > 0; rest--) {
            NodeId id = Message.readNode(stream);
            MemberStatus status = MemberStatus.values()[stream.get()];
            merge(id, status, stream.getInt(), stream.getShort());
        }
    }

    private void merge(NodeId id, MemberStatus status, int incarnation, int metadataVersion) {
        int suspectBytes = settings.suspectBytes();
        Address self = nodes.self().id.address();
        switch (status) {
            case ALIVE ->
                    nodes.aliveNode(
                            new Message(
                                    Kind.ALIVE,
                                    id,
                                    incarnation,
                                    null,
                                    metadataVersion,
                                    settings.aliveBytes()));
            case LEFT ->
                    nodes.deadNode(
                            new Message(Kind.DEAD, id, incarnation, id.address(), 0, suspectBytes));
            default ->
                    nodes.suspectNode(
                            new Message(Kind.SUSPECT, id, incarnation, self, 0, suspectBytes));
        }
    }
}
