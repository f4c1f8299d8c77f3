package io.gossipdiscovery.internal.swim.sync;

import static io.gossipdiscovery.internal.config.Setting.SYNC_INTERVAL;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Requests a member's metadata when a packet mentions a version that this node lacks. */
final class MetadataFetcher extends ProtocolPart {
    /**
     * Maximum number of members whose metadata one UDP request asks for. The limit is low because
     * the answer must fit into a few packets.
     */
    private static final int MAX_OWNERS_BY_UDP = 32;

    /**
     * Maximum number of members whose metadata one TCP request asks for. The metadata of any
     * further members is requested when a later packet shows that this node still lacks it.
     */
    private static final int MAX_OWNERS_BY_TCP = 4_096;

    /**
     * Maximum number of bytes that each member adds to a metadata request: its node id and a
     * version number.
     */
    private static final int OWNER_BYTES = WireFormat.MAX_NODE_BYTES + 9;

    private final Membership membership;

    /**
     * The last request for each member's metadata, by the member's address, oldest first. Prevents
     * asking for the same version twice within one sync interval.
     */
    private final Map<Address, Request> requests = new LinkedHashMap<>();

    private record Request(NodeId owner, long version, long sentNanos) {}

    MetadataFetcher(SwimContext context, Membership membership, PacketSender sender) {
        super(context, membership.members(), sender);
        this.membership = membership;
    }

    /**
     * Requests missing member metadata from the sender of a packet. This is needed if the packet
     * contained only the version number of a member's new metadata, or a delta that this node could
     * not apply.
     *
     * @param isUdpOnly if true, asks only for as many members as fit into a UDP request
     */
    void fetch(Packet packet, boolean isUdpOnly) {
        List<Rumor.MetadataRumor> missing = new ArrayList<>();
        for (Rumor rumor : packet.rumors()) {
            if (rumor instanceof Rumor.MetadataRumor announced
                    && !(rumor instanceof Rumor.Metadata)
                    && isMissing(announced)) {
                missing.add(announced);
            }
        }
        if (missing.isEmpty()) {
            return;
        }
        int maxByUdp = Math.min(MAX_OWNERS_BY_UDP, sender.udpRoom() / OWNER_BYTES);
        int max = isUdpOnly ? maxByUdp : MAX_OWNERS_BY_TCP;
        List<NodeId> owners = new ArrayList<>();
        for (Rumor.MetadataRumor wanted : missing.subList(0, Math.min(max, missing.size()))) {
            owners.add(wanted.about());
            requests.remove(wanted.about().address());
            requests.put(wanted.about().address(), new Request(wanted.about(), wanted.version(), context.now()));
        }
        // A packet by TCP is answered in the same way, because UDP may be blocked.
        TransportKind transport = isUdpOnly || owners.size() <= maxByUdp && packet.transport() == TransportKind.UDP
                ? TransportKind.UDP
                : TransportKind.TCP;
        sender.send(transport, packet.sender(), new Message.MetadataRequest(owners, bases(owners)));
    }

    /**
     * Returns, for each member, the version of its metadata that this node already has, so that the
     * peer can reply with a delta. A 0 requests the full metadata. The list is empty if all values
     * would be 0.
     */
    private List<Long> bases(List<NodeId> owners) {
        List<Long> bases = new ArrayList<>();
        for (NodeId owner : owners) {
            TrackedMember member = members.get(owner.address());
            bases.add(member == null ? 0 : member.deltaBase());
        }
        return bases.stream().anyMatch(base -> base > 0) ? bases : List.of();
    }

    private boolean isMissing(Rumor.MetadataRumor announced) {
        Address owner = announced.about().address();
        if (announced.version() > WireFormat.MAX_COUNTER
                || owner.equals(members.self().address())) {
            return false;
        }
        TrackedMember member = membership.findOrAdd(announced.about());
        return member != null && announced.version() > member.metadataVersion() && !wasRequested(announced);
    }

    /**
     * Returns whether this node has requested the announced version of the member's metadata, or a
     * later version, within the last sync interval.
     */
    private boolean wasRequested(Rumor.MetadataRumor announced) {
        long intervalNanos = config.nanos(SYNC_INTERVAL);
        var oldest = requests.values().iterator();
        while (oldest.hasNext() && context.now() - oldest.next().sentNanos >= intervalNanos) {
            oldest.remove();
        }
        Request last = requests.get(announced.about().address());
        return last != null && last.owner.equals(announced.about()) && last.version >= announced.version();
    }
}
