package io.gossipdiscovery.swim.sync;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.swim.gossip.PacketSender;
import io.gossipdiscovery.swim.membership.MemberState;
import io.gossipdiscovery.swim.membership.Membership;
import io.gossipdiscovery.swim.message.Message;
import io.gossipdiscovery.swim.message.Packet;
import io.gossipdiscovery.swim.message.Rumor;
import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.swim.message.WireFormat;
import io.gossipdiscovery.swim.runtime.SwimContext;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Requests a member's metadata when a packet mentions a version that this node lacks. */
final class MetadataFetcher {
    /** Maximum number of members in a request by UDP, as the answer has only a few packets. */
    private static final int MAX_OWNERS_BY_UDP = 32;

    /**
     * Maximum number of members in a TCP request. Metadata of further members is requested when its
     * version is announced again.
     */
    private static final int MAX_OWNERS_BY_TCP = 4_096;

    private final SwimContext context;
    private final Membership membership;
    private final PacketSender sender;

    /** The time of the last request for a member's metadata, by address. Oldest first. */
    private final Map<Address, Long> requestedNanos = new LinkedHashMap<>();

    MetadataFetcher(SwimContext context, Membership membership, PacketSender sender) {
        this.context = context;
        this.membership = membership;
        this.sender = sender;
    }

    /** Requests missing metadata from the sender of a packet that lists only its version. */
    void fetch(Packet packet, boolean isUdpOnly) {
        List<NodeId> missing = new ArrayList<>();
        for (Rumor rumor : packet.rumors()) {
            if (rumor instanceof Rumor.MetadataVersion announced && isMissing(announced)) {
                missing.add(announced.about());
            }
        }
        if (missing.isEmpty()) {
            return;
        }
        int maxByUdp = Math.min(MAX_OWNERS_BY_UDP, sender.udpRoom() / WireFormat.MAX_NODE_BYTES);
        int max = isUdpOnly ? maxByUdp : MAX_OWNERS_BY_TCP;
        List<NodeId> owners = missing.subList(0, Math.min(max, missing.size()));
        for (NodeId owner : owners) {
            requestedNanos.remove(owner.address());
            requestedNanos.put(owner.address(), context.now());
        }
        TransportKind transport = owners.size() <= maxByUdp ? TransportKind.UDP : TransportKind.TCP;
        sender.send(transport, packet.sender(), new Message.MetadataRequest(owners));
    }

    private boolean isMissing(Rumor.MetadataVersion announced) {
        Address owner = announced.about().address();
        if (announced.version() > WireFormat.MAX_COUNTER
                || owner.equals(membership.members().self().address())) {
            return false;
        }
        MemberState member = membership.findOrAdd(announced.about());
        return member != null
                && announced.version() > member.metadataVersion()
                && !wasRequested(owner);
    }

    /** Whether the metadata was requested within the last sync interval. */
    private boolean wasRequested(Address owner) {
        long intervalNanos = context.config().sync().intervalNanos();
        var oldest = requestedNanos.values().iterator();
        while (oldest.hasNext() && context.now() - oldest.next() >= intervalNanos) {
            oldest.remove();
        }
        return requestedNanos.containsKey(owner);
    }
}
