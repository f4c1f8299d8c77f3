package io.gossipdiscovery.internal.swim.sync;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One synchronization of the member list with a peer, started by this node. The node requests the
 * entries that differ, and then sends back those that the peer lacks. The request contains a random
 * number (the salt), and replies that do not repeat it are ignored.
 */
final class SyncExchange extends ProtocolPart {
    /**
     * Whether a sync uses UDP, TCP or both. While syncs get no reply, successive attempts cycle
     * through these constants in order.
     */
    enum Path {
        /** The usual choice: UDP for the request and small replies, TCP for large replies. */
        ANY,
        /** Both the sync request and its reply are sent by UDP, because TCP may be blocked. */
        UDP_ONLY,
        /** Both the sync request and its reply are sent by TCP, in case UDP is blocked. */
        TCP_ONLY;

        static Path ofAttempt(int attempt) {
            return values()[attempt % values().length];
        }
    }

    private final NodeId partner;
    private final Path path;
    private final long salt;
    private final int bucketBits;
    private final BitSet answeredBuckets = new BitSet();

    /** The hashes that were sent in the sync request, one for each bucket (group of members). */
    private final List<Short> hashes;

    SyncExchange(SwimContext context, MemberList members, PacketSender sender, NodeId partner, Path path) {
        super(context, members, sender);
        this.partner = partner;
        this.path = path;
        this.salt = context.random().nextLong();
        // A sync divides the members into buckets and transfers the buckets whose hashes differ. If
        // only UDP is available, use as many buckets as possible, so that each fits into one packet
        // even if the peer knows far more members.
        int expectedMembers = isUdpOnly() ? MemberList.CAPACITY : members.clusterSize();
        this.bucketBits = ViewDigest.bucketBits(expectedMembers, sender.udpRoom());
        this.hashes = ViewDigest.hashes(members, bucketBits, salt);
    }

    Message.SyncRequest request() {
        return new Message.SyncRequest(salt, ViewDigest.metadataCount(members), isUdpOnly(), hashes);
    }

    NodeId partner() {
        return partner;
    }

    boolean isUdpOnly() {
        return path == Path.UDP_ONLY;
    }

    /** Returns whether a reply comes from the partner and belongs to this request. */
    boolean isAnsweredBy(Packet packet, Message.SyncReply reply) {
        return partner.address().equals(packet.sender().address())
                && reply.salt() == salt
                && reply.bucketBits() == bucketBits;
    }

    /**
     * Handles the peer's reply to this sync request. Sends back the member data that is missing or
     * outdated in the peer's member list.
     */
    void handleReply(Packet packet, Message.SyncReply reply) {
        BitSet buckets = (BitSet) reply.buckets().clone();
        buckets.andNot(answeredBuckets);
        List<TrackedMember> outdated = outdatedIn(packet);
        if (buckets.isEmpty() && outdated.isEmpty()) {
            return;
        }
        answeredBuckets.or(buckets);
        Set<Address> theirMembers = new LinkedHashSet<>();
        Map<NodeId, Long> theirVersions = new HashMap<>();
        for (Rumor rumor : packet.rumors()) {
            if (rumor instanceof Rumor.MetadataRumor metadata) {
                theirVersions.put(rumor.about(), metadata.version());
            } else {
                theirMembers.add(rumor.about().address());
            }
        }

        BitSet forged = differOnlyInContent(buckets, outdated, theirVersions);
        List<byte[]> statuses = new ArrayList<>();
        outdated.forEach(member -> statuses.add(RumorCodec.encode(member.statusRumor(context.now()))));
        List<Rumor.MetadataRumor> metadata = new ArrayList<>();
        for (TrackedMember member : members.all()) {
            int bucket = ViewDigest.bucket(member.address(), bucketBits);
            if (!buckets.get(bucket)) {
                continue;
            }

            // Send only live members that the partner does not know; skip dead ones.
            if (member.isLive() && !theirMembers.contains(member.address())) {
                statuses.add(RumorCodec.encode(member.statusRumor(context.now())));
            }
            long theirVersion = theirVersions.getOrDefault(member.id(), 0L);
            if (member.isLive() && member.metadata() != null) {
                if (forged.get(bucket)) {
                    metadata.add(member.metadataRumor());
                } else if (member.metadataVersion() > theirVersion) {
                    metadata.add(member.metadataRumorFrom(theirVersion));
                }
            }
        }
        // Prefer TCP if some metadata seems to be forged, that is, if the two nodes have different
        // content under the same version number. The peer needs the full content to see the
        // difference. Over UDP, only the version number is sent if the metadata is too large.
        send(packet.sender(), statuses, metadata, path == Path.ANY && forged.isEmpty());
    }

    /**
     * Finds the buckets (groups of members) that probably contain forged metadata. Their hashes
     * differ although both nodes list the same members and versions, so one metadata version must
     * exist with two different contents.
     */
    private BitSet differOnlyInContent(BitSet buckets, List<TrackedMember> outdated, Map<NodeId, Long> versions) {
        BitSet found = (BitSet) buckets.clone();
        outdated.forEach(member -> found.clear(ViewDigest.bucket(member.address(), bucketBits)));
        for (TrackedMember member : members.all()) {
            if (member.isLive() && member.metadataVersion() != versions.getOrDefault(member.id(), -1L)) {
                found.clear(ViewDigest.bucket(member.address(), bucketBits));
            }
        }
        if (!found.isEmpty()) {
            List<Short> now = ViewDigest.hashes(members, bucketBits, salt);
            for (int bucket = 0; bucket < now.size(); bucket++) {
                found.set(bucket, found.get(bucket) && now.get(bucket).equals(hashes.get(bucket)));
            }
        }
        return found;
    }

    /** Returns the members whose status in the packet is outdated. */
    private List<TrackedMember> outdatedIn(Packet packet) {
        List<TrackedMember> outdated = new ArrayList<>();
        for (Rumor rumor : packet.rumors()) {
            TrackedMember ours = members.get(rumor.about().address());
            if (ours != null && rumor instanceof Rumor.StatusRumor theirs && isLower(theirs, ours)) {
                outdated.add(ours);
            }
        }
        return outdated;
    }

    private static boolean isLower(Rumor.StatusRumor theirs, TrackedMember ours) {
        return theirs.compareTo(ours.id().generation(), ours.incarnation(), ours.status()) < 0;
    }

    private void send(NodeId to, List<byte[]> statuses, List<Rumor.MetadataRumor> allMetadata, boolean prefersUdp) {
        Message message = new Message.Gossip();
        long bytes = statuses.stream().mapToLong(status -> status.length).sum();
        for (Rumor metadata : allMetadata) {
            bytes += RumorCodec.metadataBytes(metadata) + SyncResponder.RUMOR_HEADER_BYTES;
        }
        int udpRoom = SyncResponder.MAX_UDP_PACKETS * sender.udpRoom();
        boolean isUdp = isUdpOnly() || prefersUdp && bytes <= udpRoom;
        List<byte[]> rumors = new ArrayList<>(statuses);
        long left = SyncResponder.BYTES_PER_SECOND;
        for (Rumor.MetadataRumor metadata : allMetadata) {
            left -= RumorCodec.metadataBytes(metadata);
            boolean fits = left >= 0 && (!isUdp || RumorCodec.metadataBytes(metadata) <= sender.udpRoom());
            Rumor rumor = fits ? metadata : new Rumor.MetadataVersion(metadata.about(), metadata.version());
            rumors.add(RumorCodec.encode(rumor));
        }
        TransportKind transport = isUdp ? TransportKind.UDP : TransportKind.TCP;
        int maxPackets = isUdp ? SyncResponder.MAX_UDP_PACKETS : Integer.MAX_VALUE;
        sender.sendRumors(transport, to, message, rumors, maxPackets);
        sender.sendSuspicions(path == Path.TCP_ONLY ? TransportKind.TCP : TransportKind.UDP, to);
    }
}
