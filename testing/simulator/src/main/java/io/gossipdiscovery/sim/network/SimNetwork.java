package io.gossipdiscovery.sim.network;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import io.gossipdiscovery.sim.runtime.SimLoop;
import io.gossipdiscovery.sim.trace.Trace;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The network between the nodes, and all its faults. Links have a direction. A fault applies to
 * packets that are sent after it was set.
 *
 * <p>Each TCP packet has a connection of its own. It arrives completely, or not at all if the link
 * is blocked in one direction. Loss delays it by retransmissions, first after 200 ms, then twice as
 * long each time. After {@value #TCP_ATTEMPTS} attempts it is lost.
 */
public final class SimNetwork {
    private static final long RETRANSMISSION_NANOS = 200_000_000;
    private static final int TCP_ATTEMPTS = 5;
    private static final int SEGMENT_BYTES = 1400;

    /** Maximum additional delay of a straggling packet. */
    private static final long MAX_STRAGGLING_NANOS = 5_000_000_000L;

    private final SimLoop loop;
    private final Trace trace;
    private final SplittableRandom random;
    private final List<? extends Host> hosts;
    private final PacketDamage damage;
    private final SimLinks links;
    private final Lifelines lifelines;
    private final Traffic[] sent;
    private final BitSet behindNat = new BitSet();
    private final BitSet filtered = new BitSet();
    private final BitSet withOtherKey = new BitSet();

    /** Creates a network. The list of hosts may be filled later. */
    public SimNetwork(
            SimLoop loop, Trace trace, SplittableRandom random, LinkQuality quality, List<? extends Host> hosts) {
        this.loop = loop;
        this.trace = trace;
        this.random = random;
        this.hosts = hosts;
        this.damage = new PacketDamage(random.split());
        this.links = new SimLinks(hosts.size(), quality);
        this.lifelines = new Lifelines(loop, this, hosts);
        this.sent = new Traffic[hosts.size()];
        Arrays.fill(sent, Traffic.NONE);
    }

    public Lifelines lifelines() {
        return lifelines;
    }

    /** Sets the quality of all links without a quality of their own. */
    public void setQuality(LinkQuality quality) {
        links.setQuality(quality);
        note("quality", quality);
    }

    /** Sets the quality of one link in one direction. */
    public void setQuality(int from, int to, LinkQuality quality) {
        links.setQuality(from, to, quality);
        note("quality", from + " > " + to + " " + quality);
    }

    /** Drops everything in one direction. */
    public void block(int from, int to) {
        links.block(from, to);
        note("block", from + " > " + to);
    }

    /** Drops UDP or TCP in one direction. */
    public void block(TransportKind transport, int from, int to) {
        links.block(transport, from, to);
        note("block", from + " > " + to + " " + transport);
    }

    /** Separates these nodes from all others, in both directions. */
    public void isolate(int... nodes) {
        links.isolate(nodes);
        note("isolate", Arrays.toString(nodes));
    }

    /** Drops everything that others send to these nodes. */
    public void deafen(int... nodes) {
        links.deafen(nodes);
        note("deafen", Arrays.toString(nodes));
    }

    /**
     * Drops what is sent to the gossip port of a node, like a firewall without connection tracking.
     * The node can still open connections to others.
     */
    public void filterPort(int node) {
        filtered.set(node);
        note("filter port", node);
    }

    /**
     * Gives these nodes another key. Their machines still accept connections, but they and the
     * other nodes cannot read each other's packets.
     */
    public void changeKey(int... nodes) {
        Arrays.stream(nodes).forEach(withOtherKey::set);
        note("other key", Arrays.toString(nodes));
    }

    /** Drops everything that these nodes send to others. */
    public void mute(int... nodes) {
        links.mute(nodes);
        note("mute", Arrays.toString(nodes));
    }

    /** Refuses TCP connections in one direction, like a firewall. UDP passes. */
    public void rejectTcp(int from, int to) {
        links.rejectTcp(from, to);
        note("reject TCP", from + " > " + to);
    }

    /**
     * Gives the packets of a node another source address, as a NAT or a new IP address does. UDP
     * replies to that address arrive. Everything sent to the node's own address is dropped.
     */
    public void putBehindNat(int node) {
        behindNat.set(node);
        note("NAT", node);
    }

    /** Returns the address from which the packets of a node come. */
    public Address sourceAddress(int node) {
        return behindNat.get(node) ? SimAddresses.behindNat(node) : SimAddresses.of(node);
    }

    /** Breaks all lifelines, like a router that forgets idle connections. */
    public void breakLifelines() {
        note("break lifelines", "");
        lifelines.breakAll();
    }

    /** Opens all links again. Qualities stay. */
    public void heal() {
        links.heal();
        behindNat.clear();
        filtered.clear();
        withOtherKey.clear();
        note("heal", "");
    }

    private void note(String what, Object detail) {
        trace.note(Trace.NO_NODE, what, detail);
    }

    /** Whether two nodes can exchange packets by UDP or TCP. */
    public boolean isOpen(int one, int other) {
        return links.isUsable(one, other)
                && !behindNat.get(one)
                && !behindNat.get(other)
                && !filtered.get(one)
                && !filtered.get(other)
                && withOtherKey.get(one) == withOtherKey.get(other)
                && (links.isOpen(TransportKind.UDP, one, other) || links.isOpen(TransportKind.TCP, one, other));
    }

    /** Whether a node can reach the machine of another one by TCP. */
    boolean isConnectable(int from, int to) {
        return links.isUsable(from, to)
                && !behindNat.get(to)
                && !filtered.get(to)
                && links.isOpen(TransportKind.TCP, from, to);
    }

    /** Whether a connection attempt is refused. */
    boolean isRefused(int from, int to) {
        return links.isTcpRejected(from, to) || hosts.get(to).refusesConnections();
    }

    /** Returns what a node has sent. */
    public Traffic sentBy(int node) {
        return sent[node];
    }

    public void send(TransportKind transport, int from, Address address, ByteBuffer content) {
        boolean isUdp = transport == TransportKind.UDP;
        int repliedTo = SimAddresses.nodeBehindNat(address, hosts.size());
        boolean isNatReply = isUdp && repliedTo != SimAddresses.UNKNOWN;
        int to = isNatReply ? repliedTo : SimAddresses.node(address, hosts.size());
        int bytes = content.remaining();
        sent[from] = sent[from].plus(isUdp ? new Traffic(1, bytes, 0, 0) : new Traffic(0, 0, 1, bytes));
        if (to == SimAddresses.UNKNOWN
                || behindNat.get(to) && !isNatReply
                || filtered.get(to)
                || links.isBlocked(transport, from, to)) {
            trace.packet("blocked", from, to, transport, content);
            return;
        }
        trace.packet("send", from, to, transport, content);
        SimPacket packet = new SimPacket(from, to, transport, content);
        if (isUdp) {
            transmitUdp(packet);
        } else {
            transmitTcp(packet);
        }
    }

    private void transmitUdp(SimPacket packet) {
        LinkQuality link = links.quality(packet.from(), packet.to());
        int copies = happens(link.duplication()) ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            if (happens(link.loss())) {
                continue;
            }
            long delayNanos = delay(link);
            if (happens(link.straggling())) {
                delayNanos += random.nextLong(MAX_STRAGGLING_NANOS + 1);
            }
            SimPacket copy = new SimPacket(packet.from(), packet.to(), packet.transport(), packet.content());
            if (happens(link.corruption())) {
                damage.damage(copy.content());
            }
            loop.in(delayNanos, () -> arrive(copy));
        }
    }

    private void transmitTcp(SimPacket packet) {
        int from = packet.from();
        int to = packet.to();
        if (links.isBlocked(TransportKind.TCP, to, from)) {
            return;
        }
        LinkQuality link = links.quality(from, to);
        long requestNanos = tcpDelay(link);
        long replyNanos = tcpDelay(links.quality(to, from));
        boolean isAnswered = requestNanos >= 0 && replyNanos >= 0;
        if (isRefused(from, to)) {
            if (isAnswered) {
                Object process = hosts.get(from).process();
                loop.in(requestNanos + replyNanos, () -> hosts.get(from).tcpRefused(process, SimAddresses.of(to)));
            }
            return;
        }
        long contentNanos = 0;
        int bytes = packet.content().remaining();
        for (int rest = bytes; rest > 0 && contentNanos >= 0; rest -= SEGMENT_BYTES) {
            long segmentNanos = tcpDelay(link);
            contentNanos = segmentNanos < 0 ? -1 : Math.max(contentNanos, segmentNanos);
        }
        if (isAnswered && contentNanos >= 0) {
            loop.in(requestNanos + replyNanos + contentNanos, () -> arrive(packet));
        }
    }

    /** Returns the delay of one segment with its retransmissions, or -1 if all are lost. */
    private long tcpDelay(LinkQuality link) {
        long waitedNanos = 0;
        for (int i = 0; i < TCP_ATTEMPTS; i++) {
            if (!happens(link.loss())) {
                return waitedNanos + delay(link);
            }
            waitedNanos += RETRANSMISSION_NANOS << i;
        }
        return -1;
    }

    private void arrive(SimPacket packet) {
        int from = packet.from();
        int to = packet.to();
        boolean isTcp = packet.transport() == TransportKind.TCP;
        boolean isTaken = (!isTcp || links.isOpen(TransportKind.TCP, from, to))
                && (withOtherKey.get(from) == withOtherKey.get(to)
                        ? hosts.get(to).receive(packet)
                        : hosts.get(to).isAlive());
        if (!isTaken) {
            trace.packet("lost", from, to, packet.transport(), packet.content());
        } else if (isTcp) {
            // The machine of the receiver accepts the connection, whatever its process does.
            Object process = hosts.get(from).process();
            loop.in(delay(to, from), () -> hosts.get(from).tcpAccepted(process, SimAddresses.of(to)));
        }
    }

    /** Returns the delay of a single packet on a link. */
    long delay(int from, int to) {
        return delay(links.quality(from, to));
    }

    private long delay(LinkQuality link) {
        long spreadNanos = link.maxDelayNanos() - link.minDelayNanos();
        return link.minDelayNanos() + (spreadNanos == 0 ? 0 : random.nextLong(spreadNanos + 1));
    }

    private boolean happens(double probability) {
        return probability > 0 && random.nextDouble() < probability;
    }
}
