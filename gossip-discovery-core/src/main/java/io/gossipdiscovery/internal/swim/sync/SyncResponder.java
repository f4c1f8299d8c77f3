package io.gossipdiscovery.internal.swim.sync;

import static io.gossipdiscovery.internal.config.Setting.SYNC_INTERVAL;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.TokenBucket;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Answers sync and metadata requests at a limited rate. To prevent amplification attacks, UDP
 * replies are limited to a few packets and go only to members that have answered a probe.
 */
final class SyncResponder extends ProtocolPart {
    /** Maximum number of UDP packets in an answer. Larger answers travel by TCP. */
    static final int MAX_UDP_PACKETS = 4;

    /**
     * Maximum number of bytes per second that this node sends in reply to other nodes' requests for
     * member list entries and metadata.
     */
    static final long BYTES_PER_SECOND = 8L << 20;

    /** Maximum size of a metadata rumor, not counting the metadata itself. */
    static final int RUMOR_HEADER_BYTES = 40;

    /**
     * Maximum total size of the rumors in one TCP packet, in bytes. It leaves room for the packet's
     * header and message.
     */
    private static final int TCP_ROOM = WireFormat.MAX_TCP_BYTES - 1024;

    /** Maximum number of sync and metadata requests per sync interval. More are rejected. */
    static final int REQUESTS_PER_INTERVAL = 1024;

    private final TokenBucket requestLimit;

    private final TokenBucket byteLimit;

    SyncResponder(SwimContext context, MemberList members, PacketSender sender) {
        super(context, members, sender);
        double perSecond = REQUESTS_PER_INTERVAL / (config.nanos(SYNC_INTERVAL) / 1e9);
        this.requestLimit = new TokenBucket(context.timers(), perSecond, REQUESTS_PER_INTERVAL, 0);
        this.byteLimit = new TokenBucket(context.timers(), BYTES_PER_SECOND, BYTES_PER_SECOND, Long.MAX_VALUE);
    }

    /** Answers a sync request with the member data on which the two nodes differ. */
    void handleRequest(Packet packet, Message.SyncRequest request) {
        // Ignore unknown senders and those that have left. A member listed as DEAD does get an
        // answer, because it synchronizes its member list before announcing that it is alive.
        TrackedMember asker = members.get(packet.sender());
        if (asker == null || asker.status() == MemberStatus.LEFT || !admit(packet)) {

            return;
        }
        boolean isUdp = packet.transport() == TransportKind.UDP;
        boolean isAddressVerified = !isUdp || asker.contact().hasAnswered;
        List<DifferingBucket> differences = DifferingBucket.find(members, request);
        if (differences.isEmpty() || request.isUdpOnly() && !isAddressVerified) {
            return;
        }
        TransportKind transport = isUdp && isAddressVerified ? TransportKind.UDP : TransportKind.TCP;
        if (transport == TransportKind.TCP || !answer(transport, asker.id(), request, differences)) {
            answer(TransportKind.TCP, asker.id(), request, differences);
        }
        byteLimit.spend(sender.sendSuspicions(transport, asker.id()));
    }

    private boolean admit(Packet request) {
        if (byteLimit.waitNanos(1) > 0 || requestLimit.waitNanos(1) > 0) {
            context.reject(request.from(), DropReason.CAPACITY);
            return false;
        }
        requestLimit.spend(1);
        return true;
    }

    /**
     * Answers a sync request by sending the members on which the two nodes differ. Uses several
     * packets if necessary, but never splits one {@link DifferingBucket} across packets.
     *
     * @return false if nothing was sent because the answer does not fit into {@link
     *     #MAX_UDP_PACKETS} UDP packets
     */
    private boolean answer(
            TransportKind transport, NodeId to, Message.SyncRequest request, List<DifferingBucket> differences) {
        boolean isUdp = transport == TransportKind.UDP;
        int room = isUdp ? sender.udpRoom() : TCP_ROOM;
        // If the requester knows fewer members than this node, include their full metadata in the
        // reply, which saves it a second request.
        boolean lacksMembers = request.metadataCount() < ViewDigest.metadataCount(members);
        long metadataBytes = lacksMembers && !request.isUdpOnly() ? BYTES_PER_SECOND : 0;
        // The reply may not have room for all buckets (groups of members) that differ. Start at a
        // random bucket, so that the same members are not left out every time.
        Collections.rotate(differences, context.random().nextInt(differences.size()));
        List<Part> parts = new ArrayList<>();
        int leftBytes = -1;
        for (DifferingBucket difference : differences) {
            List<byte[]> rumors = rumors(difference, Math.min(room / 2, metadataBytes));
            int bytes = rumors.stream().mapToInt(rumor -> rumor.length).sum();
            metadataBytes -= bytes;
            if (bytes > room || bytes > leftBytes && isUdp && parts.size() == MAX_UDP_PACKETS) {
                if (isUdp && !request.isUdpOnly()) {
                    return false;
                }
                continue;
            }
            if (bytes > leftBytes) {
                parts.add(new Part(new BitSet(), new ArrayList<>()));
                leftBytes = room;
            }
            // A bucket is a group of members. Mark it as complete only if the packet lists all its
            // members. The receiver assumes that this node lacks any member missing from a complete
            // bucket, and sends that member back.
            Part part = parts.get(parts.size() - 1);
            part.wholeBuckets.set(difference.bucket(), difference.isWholeBucket());
            part.rumors.addAll(rumors);
            leftBytes -= bytes;
        }
        for (Part part : parts) {
            Message reply = new Message.SyncReply(request.salt(), request.bucketBits(), part.wholeBuckets);
            byteLimit.spend(sender.sendRumors(transport, to, reply, part.rumors, 1));
        }
        return true;
    }

    /**
     * The contents of one packet of a sync reply. A sync compares members in groups, called
     * buckets.
     *
     * @param wholeBuckets the buckets that this packet contains completely
     */
    private record Part(BitSet wholeBuckets, List<byte[]> rumors) {}

    /**
     * Encodes the members that the other node may lack. The result contains each member's status
     * and, if the member is live, its metadata. Metadata that no longer fits into {@code
     * maxMetadataBytes} is replaced with its version number.
     */
    private List<byte[]> rumors(DifferingBucket difference, long maxMetadataBytes) {
        List<byte[]> rumors = new ArrayList<>();
        long bytes = 0;
        for (TrackedMember member : difference.members()) {
            rumors.add(RumorCodec.encode(member.statusRumor(context.now())));
            if (member.isLive() && member.metadata() != null) {
                bytes += member.metadataBytes();
                Rumor version = new Rumor.MetadataVersion(member.id(), member.metadataVersion());
                rumors.add(RumorCodec.encode(bytes <= maxMetadataBytes ? member.metadataRumor() : version));
            }
        }
        return rumors;
    }

    /** Sends the requested metadata, omitting whatever exceeds the size limit for a reply. */
    void handleMetadataRequest(Packet packet, Message.MetadataRequest request) {
        TrackedMember asker = members.getLive(packet.sender());
        if (asker == null || !admit(packet)) {
            return;
        }
        boolean mayAnswerByUdp = packet.transport() == TransportKind.UDP && asker.contact().hasAnswered;
        List<byte[]> byUdp = new ArrayList<>();
        List<byte[]> byTcp = new ArrayList<>();
        long left = BYTES_PER_SECOND;
        Set<NodeId> answered = new LinkedHashSet<>();
        for (int i = 0; i < request.owners().size(); i++) {
            NodeId id = request.owners().get(i);
            TrackedMember owner = members.get(id);
            if (owner == null || owner.metadata() == null || !answered.add(id)) {
                continue;
            }
            left -= owner.metadataBytes();
            if (left < 0) {
                break;
            }
            long base = i < request.bases().size() ? request.bases().get(i) : 0;
            Rumor rumor = owner.metadataRumorFrom(base);
            boolean isSmall = RumorCodec.metadataBytes(rumor) <= sender.udpRoom();
            (mayAnswerByUdp && isSmall ? byUdp : byTcp).add(RumorCodec.encode(rumor));
        }
        Message message = new Message.Gossip();
        byteLimit.spend(sender.sendRumors(TransportKind.UDP, asker.id(), message, byUdp, MAX_UDP_PACKETS));
        byteLimit.spend(sender.sendRumors(TransportKind.TCP, asker.id(), message, byTcp, Integer.MAX_VALUE));
    }
}
