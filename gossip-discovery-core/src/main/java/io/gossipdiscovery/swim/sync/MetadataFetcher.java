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
    /**
     * Maximum number of members whose metadata one UDP request asks for. The limit is low because
     * the answer must fit into a few packets.
     */
    private static final int MAX_OWNERS_BY_UDP = 32;

    /**
     * Maximum number of members whose metadata one TCP request asks for. The remaining metadata is
     * requested when a later packet mentions its version again.
     */
    private static final int MAX_OWNERS_BY_TCP = 4_096;

    private final SwimContext context;
    private final Membership membership;
    private final PacketSender sender;

    /**
     * When this node last requested each member's metadata, keyed by the member's address, oldest
     * first. Prevents repeating a request within one sync interval.
     */
    private final Map<Address, Long> requestedNanos = new LinkedHashMap<>();

    MetadataFetcher(SwimContext context, Membership membership, PacketSender sender) {
        this.context = context;
        this.membership = membership;
        this.sender = sender;
    }

    /**
     * Asks the sender of a packet for the metadata that this node lacks, for all members whose
     * metadata the packet mentions only by version number.
     *
     * @param isUdpOnly if true, asks only for as many members as fit into a UDP request
     */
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
