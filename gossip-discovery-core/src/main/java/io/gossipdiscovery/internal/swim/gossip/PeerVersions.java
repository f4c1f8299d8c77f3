package io.gossipdiscovery.internal.swim.gossip;

import io.gossipdiscovery.internal.shared.LruMap;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.MemberState;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.model.NodeId;

import java.util.Map;

/**
 * Chooses the wire version for each peer: the highest that both nodes speak. What it knows belongs
 * to a process and not to an address, so it is never out of date after an upgrade or a rollback.
 */
final class PeerVersions {
    /** Maximum number of senders to remember. For older ones, their metadata decides. */
    private static final int MAX_SENDERS = 256;

    private final WireVersions own;
    private final MemberList members;

    /** What the latest senders have stated. A seed or a new member has no metadata here yet. */
    private final Map<NodeId, WireVersions> senders = new LruMap<>(MAX_SENDERS);

    PeerVersions(WireVersions own, MemberList members) {
        this.own = own;
        this.members = members;
    }

    void remember(Packet.Header header) {
        if (own.lowest() < own.highest()) { // otherwise there is nothing to choose
            senders.put(header.sender(), header.spoken());
        }
    }

    /** Returns this node's lowest version if it knows none that both speak. */
    int versionFor(NodeId peer) {
        WireVersions spoken = senders.get(peer);
        MemberState member = members.get(peer.address());
        if (spoken == null && member != null && member.id().equals(peer)) {
            spoken = member.wireVersions();
        }
        return spoken == null ? own.lowest() : Math.max(own.lowest(), own.highestCommon(spoken));
    }
}
