package io.gossipdiscovery.internal.swim.gossip;

import static io.gossipdiscovery.internal.config.Setting.BYTES_PER_SECOND;
import static io.gossipdiscovery.internal.config.Setting.EXTRA_COPIES;
import static io.gossipdiscovery.internal.config.Setting.PACKET_BYTES;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.PacketWriter;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.TokenBucket;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds and sends packets, filling spare room with queued rumors (updates about members). If this
 * node believes that the recipient is suspect, is dead or has left, the packet tells the recipient
 * so. The recipient can then announce that it is still alive (see section IV-C of the Lifeguard
 * paper).
 */
public final class PacketSender {
    /** Bytes reserved in each UDP packet for headers and fixed-size fields. */
    private static final int MAX_OVERHEAD_BYTES = 200;

    /**
     * The size in bytes above which a TCP packet counts as large. A network with a misconfigured
     * MTU delivers small packets but loses large ones. The recipient of a large packet is therefore
     * recorded, so that {@code TransportCheck} can test whether such packets reach it.
     */
    private static final int LARGE_TCP_BYTES = 1000;

    /**
     * The number of padding bytes that {@link #sendLargePing} adds, so that the ping is larger than
     * one Ethernet frame and reveals MTU problems.
     */
    private static final int PADDING_BYTES = 2000;

    private final SwimContext context;
    private final NodeConfig config;
    private final MemberList members;
    private final RumorQueue queue = new RumorQueue();
    private final PeerVersions peerVersions;
    private final RoundTrips roundTrips;
    private final PacketWriter udp;
    private final PacketWriter tcp;

    /**
     * Limits the bytes sent per second. Other packets, such as probes, use up the allowance too,
     * but only gossip is delayed when it runs out.
     */
    private final TokenBucket byteLimit;

    private @Nullable Address largeTcpRecipient;

    public PacketSender(SwimContext context, MemberList members) {
        this.context = context;
        this.config = context.config();
        this.members = members;
        this.peerVersions = new PeerVersions(context.wireVersions(), members);
        this.roundTrips = new RoundTrips(context, members);
        String cluster = context.config().cluster();
        this.udp = new PacketWriter(cluster, config.get(PACKET_BYTES) - WireFormat.ENCRYPTION_BYTES);
        this.tcp = new PacketWriter(cluster, WireFormat.MAX_TCP_BYTES);
        int bytes = config.get(BYTES_PER_SECOND);
        this.byteLimit = new TokenBucket(context.timers(), bytes, bytes, bytes);
    }

    /** Returns the tracker of the round-trip times of this node's pings. */
    public RoundTrips roundTrips() {
        return roundTrips;
    }

    /** Rumors to be sent with the next packets. */
    RumorQueue queue() {
        return queue;
    }

    /** How long gossip must wait because this node has sent too much. */
    long waitNanos() {
        return byteLimit.waitNanos(1);
    }

    /** Bytes available in a UDP packet for its content, such as metadata or a list of nodes. */
    public int udpRoom() {
        return config.get(PACKET_BYTES) - WireFormat.ENCRYPTION_BYTES - MAX_OVERHEAD_BYTES;
    }

    /**
     * Returns a member's metadata if it fits in a UDP packet. Otherwise returns the changes since
     * the version {@code base} if those fit, and failing that, only the version.
     */
    public Rumor metadataForUdp(TrackedMember owner, long base) {
        if (owner.metadataBytes() <= udpRoom()) {
            return owner.metadataRumor();
        }
        Rumor.MetadataDelta delta = owner.deltaFrom(base);
        return delta != null && delta.contentBytes() <= udpRoom()
                ? delta
                : new Rumor.MetadataVersion(owner.id(), owner.metadataVersion());
    }

    public Message.Ping ping(NodeId to, long sequence) {
        return new Message.Ping(sequence, members.viewHash(), knownVersion(to));
    }

    public Message.Ack ack(NodeId to, long sequence) {
        return new Message.Ack(sequence, members.viewHash(), knownVersion(to));
    }

    private long knownVersion(NodeId owner) {
        TrackedMember member = members.get(owner);
        return member == null ? 0 : member.metadataVersion();
    }

    /** Sends a message with rumors to a node. */
    public void send(TransportKind transport, NodeId to, Message message) {
        if (transport == TransportKind.UDP && message instanceof Message.Ping ping) {
            roundTrips.pingSent(to, ping.sequence());
        }
        send(transport, to.address(), begin(writer(transport), to, message));
    }

    /** Answers a packet. A UDP answer goes back to where the packet came from. */
    public void reply(Packet request, Message message) {
        NodeId to = request.sender();
        send(request.transport(), replyAddress(request), begin(writer(request.transport()), to, message));
    }

    /**
     * Sends a member a UDP packet whose only purpose is to spread pending rumors. Sends nothing if
     * there are none.
     */
    public void sendGossip(NodeId to) {
        PacketWriter packet = begin(udp, to, new Message.Gossip());
        if (packet.hasRumors()) {
            send(TransportKind.UDP, to.address(), packet);
        }
    }

    /** Sends the status of this node, and nothing else. */
    public void sendOwnStatus(NodeId to) {
        sendRumors(TransportKind.UDP, to, new Message.Gossip(), List.of(ownStatus()), 1);
    }

    /** Sends the metadata of this node, and nothing else. */
    public void sendOwnMetadata(NodeId to) {
        sendRumors(TransportKind.UDP, to, new Message.Gossip(), List.of(ownMetadata()), 1);
    }

    /**
     * Pings an address at which no live member is known, in order to learn the id of the node there.
     *
     * @param generation the generation of the process that the ping is meant for, or {@link WireFormat#ANY_GENERATION}.
     *     If it names a process, a different one at the same address is not drawn into this cluster
     */
    public void pingAddress(TransportKind transport, Address to, long generation) {
        PacketWriter packet = writer(transport);
        Message ping = new Message.Ping(context.random().nextLong(), members.viewHash(), 0);
        packet.begin(header(context.wireVersions().lowest(), generation), ping);
        send(transport, to, packet);
    }

    /**
     * Answers a ping from a node that knows only this node's address, such as a joining node. The
     * reply contains this node's {@link NodeId}, and is kept small because the source address may
     * be spoofed.
     */
    public void replyWithOwnId(Packet request) {
        NodeId to = request.sender();
        PacketWriter packet = writer(request.transport());
        packet.begin(header(to), new Message.Pull(members.viewHash()));
        addStatusOfTarget(packet, members.get(to.address()));
        send(request.transport(), replyAddress(request), packet);
    }

    /** Remembers which wire versions the sender of a packet speaks. */
    public void rememberVersions(Packet packet) {
        peerVersions.remember(packet.header());
    }

    /** Answers a node that has no wire version in common with this one. */
    public void sendVersionNotice(Packet request) {
        PacketWriter packet = writer(request.transport());
        packet.begin(header(WireVersions.NONE, request.sender().generation()), new Message.Unknown());
        send(request.transport(), replyAddress(request), packet);
    }

    /**
     * Pings a member to learn its member list hash, and which version of this node's metadata it
     * holds. A missing reply raises no suspicion.
     *
     * @param includeMetadata whether to attach the latest metadata, in case the member lacks it
     */
    public void pingWithoutProbe(TrackedMember member, boolean includeMetadata) {
        Message.Ping ping = ping(member.id(), context.random().nextLong());
        roundTrips.pingSent(member.id(), ping.sequence());
        udp.begin(header(member.id()), ping);
        addStatusOfTarget(udp, member);
        if (includeMetadata) {
            udp.add(ownMetadata());
        }
        send(TransportKind.UDP, member.address(), udp);
    }

    /**
     * Sends a sync request.
     *
     * @param includeSelf whether to add this node's status and metadata
     */
    public void sendSyncRequest(TransportKind transport, NodeId to, Message.SyncRequest request, boolean includeSelf) {
        PacketWriter packet = writer(transport);
        packet.begin(header(to), request);
        if (includeSelf) {
            packet.add(ownStatus());
            packet.add(ownMetadata());
        }
        send(transport, to.address(), packet);
    }

    /**
     * Opens a TCP connection to a member, sends one ping and leaves the connection idle. It breaks
     * when the member's process ends, so this node notices a crash at once.
     */
    public void openLifeline(NodeId to) {
        ByteBuffer packet =
                begin(tcp, to, ping(to, context.random().nextLong())).finish();
        byteLimit.spend(packet.remaining());
        context.outbox().openLifeline(to.address(), packet);
    }

    /**
     * Sends a padded ping by TCP, to test whether large packets reach the member. The padding
     * consists of harmless copies of this node's status.
     */
    public void sendLargePing(NodeId to, long sequence) {
        byte[] status = ownStatus();
        List<byte[]> padding = Collections.nCopies(PADDING_BYTES / status.length, status);
        Address earlier = largeTcpRecipient;
        sendRumors(TransportKind.TCP, to, ping(to, sequence), padding, 1);
        // Sending a large TCP packet sets largeTcpRecipient, which later triggers a test ping to
        // that address. Restore the previous value, so that this test ping does not trigger another
        // one.
        largeTcpRecipient = earlier;
    }

    /**
     * Returns and clears the recipient of the latest large TCP packet. Returns null if no such
     * packet was sent since the previous call.
     */
    public @Nullable Address takeLargeTcpRecipient() {
        Address recipient = largeTcpRecipient;
        largeTcpRecipient = null;
        return recipient;
    }

    public void closeLifeline(NodeId to) {
        context.outbox().closeLifeline(to.address());
    }

    /**
     * Sends the given encoded rumors, without adding any from the gossip queue. They are split over
     * at most {@code maxPackets} packets, each of which starts with {@code message}. Rumors that do
     * not fit are left out.
     *
     * @return the number of bytes sent
     */
    public long sendRumors(TransportKind transport, NodeId to, Message message, List<byte[]> rumors, int maxPackets) {
        PacketWriter packet = writer(transport);
        long bytes = 0;
        int packets = 0;
        Iterator<byte[]> rest = rumors.iterator();
        byte[] next = rest.hasNext() ? rest.next() : null;
        boolean isWorthSending = next != null || !(message instanceof Message.Gossip);
        while (packets < maxPackets && isWorthSending) {
            packet.begin(header(to), message);
            while (next != null && packet.add(next)) {
                next = rest.hasNext() ? rest.next() : null;
            }
            bytes += send(transport, to.address(), packet);
            packets++;
            isWorthSending = next != null;
        }
        return bytes;
    }

    /**
     * Sends a message of the application without rumors. It does not count towards the limit on
     * bytes per second, so that it never delays gossip.
     *
     * @return the number of bytes sent
     */
    public int sendAlone(TransportKind transport, NodeId to, Message message) {
        PacketWriter packet = writer(transport);
        packet.begin(header(to), message);
        return put(transport, to.address(), packet.finish());
    }

    /**
     * Sends as many current suspicions as fit into one packet. Suspicions do not affect the member
     * list hash, so comparing hashes cannot reveal that a peer lacks them.
     *
     * @return the number of bytes sent
     */
    public long sendSuspicions(TransportKind transport, NodeId to) {
        List<byte[]> rumors = members.live().stream()
                .filter(member -> member.status() == MemberStatus.SUSPECT)
                .map(member -> RumorCodec.encode(member.statusRumor(context.now())))
                .toList();
        return sendRumors(transport, to, new Message.Gossip(), rumors, 1);
    }

    private static Address replyAddress(Packet request) {
        return request.transport() == TransportKind.UDP
                ? request.from()
                : request.sender().address();
    }

    private Packet.Header header(NodeId to) {
        return header(peerVersions.versionFor(to), to.generation());
    }

    private Packet.Header header(int version, long targetGeneration) {
        return new Packet.Header(version, context.wireVersions(), members.self().id(), targetGeneration);
    }

    private PacketWriter begin(PacketWriter packet, NodeId to, Message message) {
        packet.begin(header(to), message);
        addRumors(packet, members.get(to.address()));
        return packet;
    }

    /**
     * Fills an outgoing packet with queued rumors. A receiver that is unknown or considered dead
     * gets no queued rumors, only this node's status and the status recorded for the receiver.
     *
     * @param target the receiver, or null if it is not a known member
     */
    private void addRumors(PacketWriter packet, @Nullable TrackedMember target) {
        boolean isIncluded = addStatusOfTarget(packet, target);
        if (target != null && target.isLive()) {
            int copies = (int) Math.ceil(Math.log(members.clusterSize())) + config.get(EXTRA_COPIES);
            int lastingCopies = copies + config.get(EXTRA_COPIES);
            queue.fill(packet, copies, lastingCopies, isIncluded ? target.address() : null);
        } else {
            packet.add(ownStatus());
        }
    }

    /**
     * If this node knows the packet's recipient as suspect, dead or left, adds that status to the
     * packet so that the recipient can refute it. Returns whether the status was added.
     */
    private boolean addStatusOfTarget(PacketWriter packet, @Nullable TrackedMember target) {
        if (target == null || target.status() == MemberStatus.ALIVE) {
            return false;
        }
        target.contact().statusSentNanos = context.now();
        return packet.add(RumorCodec.encode(target.statusRumor(context.now())));
    }

    private byte[] ownStatus() {
        return RumorCodec.encode(members.self().statusRumor(context.now()));
    }

    private byte[] ownMetadata() {
        return RumorCodec.encode(metadataForUdp(members.self(), 0));
    }

    private PacketWriter writer(TransportKind transport) {
        return transport == TransportKind.UDP ? udp : tcp;
    }

    private int send(TransportKind transport, Address to, PacketWriter writer) {
        int bytes = put(transport, to, writer.finish());
        byteLimit.spend(bytes);
        return bytes;
    }

    private int put(TransportKind transport, Address to, ByteBuffer packet) {
        int bytes = packet.remaining();
        if (transport == TransportKind.UDP) {
            context.outbox().sendUdp(to, packet);
        } else {
            context.outbox().sendTcp(to, packet);
            largeTcpRecipient = bytes > LARGE_TCP_BYTES ? to : largeTcpRecipient;
        }
        return bytes;
    }
}
