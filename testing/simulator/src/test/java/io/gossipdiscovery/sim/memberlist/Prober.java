package io.gossipdiscovery.sim.memberlist;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.sim.memberlist.Message.Kind;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The failure detector. Pings one node in each interval. If there is no ack, it asks other nodes to
 * ping it, and pings it by TCP.
 */
final class Prober {
    private final Settings settings;
    private final Timers timers;
    private final NodeList nodes;
    private final Sender sender;
    private final Awareness awareness;
    private final Map<Integer, RelayedPing> relayedPings = new HashMap<>();
    private Probe probe;
    private boolean isTickWaiting;
    private int next;
    private int sequences;

    Prober(Settings settings, Timers timers, NodeList nodes, Sender sender, Awareness awareness) {
        this.settings = settings;
        this.timers = timers;
        this.nodes = nodes;
        this.sender = sender;
        this.awareness = awareness;
    }

    void tick() {
        timers.schedule(settings.probeInterval().toNanos(), this::tick);
        if (probe != null) {
            isTickWaiting = true;
        } else {
            begin();
        }
    }

    private void begin() {
        Peer target = next();
        if (target == null) {
            return;
        }
        Probe started = new Probe(target, ++sequences);
        probe = started;
        timers.schedule(settings.probeTimeout().toNanos(), () -> askHelpers(started));
        long whole = awareness.stretch(settings.probeInterval().toNanos());
        timers.schedule(whole, () -> probeFailed(started));
        Message ping = ping(target.id, started.sequence);
        if (target.status == MemberStatus.SUSPECT) {
            sender.send(target.id.address(), ping, nodes.suspectMessage(target));
        } else {
            sender.send(target.id.address(), ping);
        }
    }

    private Peer next() {
        for (int checked = 0; checked <= nodes.size(); checked++) {
            if (next >= nodes.size()) {
                next = 0;
                nodes.reshuffle();
            }
            Peer peer = nodes.peers().get(next++);
            if (peer != nodes.self() && !peer.isGone()) {
                return peer;
            }
        }
        return null;
    }

    private void askHelpers(Probe started) {
        if (probe != started) {
            return;
        }
        List<Peer> others =
                nodes.sample(
                        settings.indirectChecks(),
                        p -> p != started.target && p.status == MemberStatus.ALIVE);
        started.nacksExpected = others.size();
        for (Peer other : others) {
            Message request =
                    new Message(
                            Kind.INDIRECT_PING,
                            started.target.id,
                            started.sequence,
                            nodes.self().id.address(),
                            0,
                            settings.indirectPingBytes());
            sender.send(other.id.address(), request);
        }
        sender.stream(started.target.id.address(), ping(started.target.id, started.sequence));
    }

    private void probeFailed(Probe started) {
        if (probe != started) {
            return;
        }
        probe = null;
        int missing = started.nacksExpected - started.nacks;
        awareness.add(started.nacksExpected > 0 ? missing : 1);
        nodes.suspectNode(nodes.suspectMessage(started.target));
        continueTicks();
    }

    void acked(int sequence) {
        RelayedPing relayed = relayedPings.remove(sequence);
        if (relayed != null) {
            relayed.nack.cancel();
            sender.send(relayed.requester, answer(Kind.ACK, relayed.sequence, settings.ackBytes()));
        } else if (probe != null && probe.sequence == sequence) {
            probe = null;
            awareness.add(-1);
            continueTicks();
        }
    }

    void nacked(int sequence) {
        if (probe != null && probe.sequence == sequence) {
            probe.nacks++;
        }
    }

    void pinged(TransportKind transport, Address from, Message ping) {
        if (!ping.about().equals(nodes.self().id)) {
            return; // meant for an earlier process
        }
        Message ack = answer(Kind.ACK, ping.number(), settings.ackBytes());
        if (transport == TransportKind.TCP) {
            sender.stream(from, ack);
        } else {
            sender.send(from, ack);
        }
    }

    void asked(Message request) {
        int sequence = ++sequences;
        Address requester = request.other();
        Timers.Timer nack =
                timers.schedule(
                        settings.probeTimeout().toNanos(),
                        () -> {
                            relayedPings.remove(sequence);
                            int bytes = settings.nackBytes();
                            sender.send(requester, answer(Kind.NACK, request.number(), bytes));
                        });
        relayedPings.put(sequence, new RelayedPing(requester, request.number(), nack));
        sender.send(request.about().address(), ping(request.about(), sequence));
    }

    private void continueTicks() {
        if (isTickWaiting) {
            isTickWaiting = false;
            begin();
        }
    }

    private Message ping(NodeId target, int sequence) {
        return new Message(
                Kind.PING, target, sequence, nodes.self().id.address(), 0, settings.pingBytes());
    }

    private static Message answer(Kind kind, long sequence, int bytes) {
        return new Message(kind, null, sequence, null, 0, bytes);
    }

    private static final class Probe {
        private final Peer target;
        private final int sequence;
        private int nacksExpected;
        private int nacks;

        Probe(Peer target, int sequence) {
            this.target = target;
            this.sequence = sequence;
        }
    }

    /** A ping that another node asked for. */
    private record RelayedPing(Address requester, long sequence, Timers.Timer nack) {}
}
