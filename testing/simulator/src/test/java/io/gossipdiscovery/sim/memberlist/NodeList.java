package io.gossipdiscovery.sim.memberlist;

import static io.gossipdiscovery.internal.swim.message.FailureEvidence.NO_REPLY;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.sim.memberlist.Message.Kind;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * All nodes that one node knows, and the rules by which alive, suspect and dead messages change
 * them.
 */
final class NodeList {
    private final Settings settings;
    private final Timers timers;
    private final RandomGenerator random;
    private final MemberListener listener;
    private final MetadataStore metadataStore;
    private final BroadcastQueue broadcasts = new BroadcastQueue();
    private final Awareness awareness;
    private final List<Peer> peers = new ArrayList<>();
    private final Map<Address, Peer> byAddress = new HashMap<>();
    private final Peer self;
    private boolean leaving;

    NodeList(
            MemberlistModel model,
            NodeId id,
            Timers timers,
            RandomGenerator random,
            MemberListener listener,
            Awareness awareness) {
        this.settings = model.settings();
        this.timers = timers;
        this.random = random;
        this.listener = listener;
        this.metadataStore = model.metadataStore();
        this.awareness = awareness;
        this.self = new Peer(id, 1, metadataStore.first(id));
    }

    void start() {
        add(self);
        metadataStore.peers().add(self);
        listener.memberChanged(null, self.member());
        broadcasts.add(aliveMessage(self));
    }

    /** Adds all running nodes. */
    void addAll() {
        for (Peer other : metadataStore.peers()) {
            if (!byAddress.containsKey(other.id.address())) {
                Peer peer = new Peer(other.id, other.incarnation, other.metadata);
                add(peer);
                listener.memberChanged(null, peer.member());
            }
        }
    }

    /** Messages about nodes that are still to be gossiped. */
    BroadcastQueue broadcasts() {
        return broadcasts;
    }

    Peer self() {
        return self;
    }

    List<Peer> peers() {
        return peers;
    }

    int size() {
        return peers.size();
    }

    Peer find(NodeId id) {
        Peer peer = byAddress.get(id.address());
        return peer == null || peer.id.generation() != id.generation() ? null : peer;
    }

    List<Member> members() {
        List<Member> members = new ArrayList<>();
        members.add(self.member());
        peers.stream().filter(p -> p != self).forEach(p -> members.add(p.member()));
        return members;
    }

    /** Returns up to {@code count} distinct random nodes that match, without this one. */
    List<Peer> sample(int count, Predicate<Peer> choice) {
        List<Peer> chosen = new ArrayList<>(count);
        for (int i = 0; i < 3 * peers.size() && chosen.size() < count; i++) {
            Peer peer = peers.get(random.nextInt(peers.size()));
            if (peer != self && choice.test(peer) && !chosen.contains(peer)) {
                chosen.add(peer);
            }
        }
        return chosen;
    }

    /** Forgets nodes that died long ago, and shuffles the rest for a new round of probes. */
    void reshuffle() {
        long forgotten = timers.nowNanos() - settings.gossipToTheDeadTime().toNanos();
        peers.removeIf(peer -> peer.isGone() && peer.changedAtNanos < forgotten && forget(peer));
        for (int i = peers.size() - 1; i > 0; i--) {
            swap(i, random.nextInt(i + 1));
        }
    }

    void metadata(NodeMetadata metadata) {
        Member before = self.member();
        self.metadata = metadata;
        self.incarnation++;
        listener.memberChanged(before, self.member());
        broadcasts.add(aliveMessage(self));
    }

    void leave() {
        leaving = true;
        deadNode(
                new Message(
                        Kind.DEAD,
                        self.id,
                        self.incarnation,
                        self.id.address(),
                        0,
                        settings.suspectBytes()));
    }

    void aliveNode(Message message) {
        Peer peer = byAddress.get(message.about().address());
        if (peer == self || peer != null && peer.id.generation() > message.about().generation()) {
            return;
        }
        if (peer != null && peer.id.generation() < message.about().generation()) {
            cancel(peer);
            peers.remove(peer);
            Peer newer = peer(message);
            add(newer);
            listener.memberChanged(peer.member(), newer.member());
        } else if (peer == null) {
            peer = peer(message);
            add(peer);
            listener.memberChanged(null, peer.member());
        } else if (message.number() <= peer.incarnation) {
            return;
        } else {
            Member before = peer.member();
            cancel(peer);
            peer.incarnation = message.number();
            peer.metadata = metadataStore.get(message.about(), message.metadataVersion());
            changeStatus(peer, MemberStatus.ALIVE, before);
        }
        broadcasts.add(message);
    }

    void suspectNode(Message message) {
        Peer peer = find(message.about());
        if (peer == null || message.number() < peer.incarnation) {
            return;
        }
        if (peer.suspicion != null) {
            if (peer.suspicion.confirm(message.other())) {
                broadcasts.add(message);
                startTimer(peer);
            }
            return;
        }
        if (peer.status != MemberStatus.ALIVE) {
            return;
        }
        if (peer == self) {
            refute(message.number());
            return;
        }
        broadcasts.add(message);
        Member before = peer.member();
        peer.incarnation = message.number();
        int expected = settings.suspicionMult() - 2;
        peer.suspicion =
                new Peer.Suspicion(
                        message.other(),
                        timers.nowNanos(),
                        settings.minimumSuspicionNanos(size()),
                        settings.suspicionMaxTimeoutMult(),
                        size() - 2 < expected ? 0 : expected);
        changeStatus(peer, MemberStatus.SUSPECT, before);
        startTimer(peer);
    }

    void deadNode(Message message) {
        Peer peer = find(message.about());
        if (peer == null || message.number() < peer.incarnation || peer.isGone()) {
            return;
        }
        if (peer == self && !leaving) {
            refute(message.number());
            return;
        }
        broadcasts.add(message);
        Member before = peer.member();
        cancel(peer);
        peer.incarnation = message.number();
        boolean left = message.other().equals(peer.id.address());
        changeStatus(peer, left ? MemberStatus.LEFT : MemberStatus.DEAD, before);
    }

    Message suspectMessage(Peer peer) {
        return new Message(
                Kind.SUSPECT,
                peer.id,
                peer.incarnation,
                self.id.address(),
                0,
                settings.suspectBytes());
    }

    Message aliveMessage(Peer peer) {
        int version = (int) peer.metadata.version();
        return new Message(
                Kind.ALIVE, peer.id, peer.incarnation, null, version, settings.aliveBytes());
    }

    private void refute(long incarnation) {
        Member before = self.member();
        self.incarnation = Math.max(self.incarnation, incarnation) + 1;
        awareness.add(1);
        listener.suspicionRefuted(
                new Rumor.Suspect(self.id, incarnation, self.id, NO_REPLY), self.incarnation);
        listener.memberChanged(before, self.member());
        broadcasts.add(aliveMessage(self));
    }

    private void startTimer(Peer peer) {
        if (peer.suspicion.timer != null) {
            peer.suspicion.timer.cancel();
        }
        long remaining = peer.suspicion.remainingNanos(timers.nowNanos());
        peer.suspicion.timer = timers.schedule(remaining, () -> suspicionTimedOut(peer));
    }

    private void suspicionTimedOut(Peer peer) {
        deadNode(
                new Message(
                        Kind.DEAD,
                        peer.id,
                        peer.incarnation,
                        self.id.address(),
                        0,
                        settings.suspectBytes()));
    }

    private void cancel(Peer peer) {
        if (peer.suspicion != null) {
            peer.suspicion.timer.cancel();
            peer.suspicion = null;
        }
    }

    private void changeStatus(Peer peer, MemberStatus status, Member before) {
        if (peer.status != status) {
            peer.status = status;
            peer.changedAtNanos = timers.nowNanos();
        }
        listener.memberChanged(before, peer.member());
    }

    private Peer peer(Message message) {
        return new Peer(
                message.about(),
                message.number(),
                metadataStore.get(message.about(), message.metadataVersion()));
    }

    private void add(Peer peer) {
        byAddress.put(peer.id.address(), peer);
        peers.add(peer);
        swap(peers.size() - 1, random.nextInt(peers.size()));
    }

    private boolean forget(Peer peer) {
        byAddress.remove(peer.id.address());
        listener.memberChanged(peer.member(), null);
        return true;
    }

    private void swap(int one, int other) {
        Peer moved = peers.get(one);
        peers.set(one, peers.get(other));
        peers.set(other, moved);
    }
}
