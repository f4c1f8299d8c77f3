package io.gossipdiscovery.internal.swim.gossip;

import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.WireVersions;
import io.gossipdiscovery.model.NodeId;
import java.util.Map;

/**
 * Chooses the wire version for each peer: the highest that both nodes speak. The supported versions
 * are stored by node id rather than by address, so they are never out of date after an upgrade or a
 * rollback.
 *
 * <p>No setting chooses a version. A node that shares a version with only some members is logged, but not kept out.
 */
final class PeerVersions {
    /**
     * Maximum number of senders whose wire versions are cached. For other peers, the versions are
     * taken from their metadata.
     */
    private static final int MAX_SENDERS = 256;

    private final WireVersions own;
    private final MemberList members;

    /**
     * The wire versions from the headers of recent packets. They are needed for seeds and new
     * members whose metadata has not arrived yet.
     */
    private final Map<NodeId, WireVersions> senders = new LruMap<>(MAX_SENDERS);

    PeerVersions(WireVersions own, MemberList members) {
        this.own = own;
        this.members = members;
    }

    void remember(Packet.Header header) {
        // A node that supports only one version need not track its peers' versions.
        if (own.lowest() < own.highest()) {
            senders.put(header.sender(), header.spoken());
        }
    }

    /**
     * Returns the wire version to use for a peer, or this node's lowest version if no common one is
     * known.
     */
    int versionFor(NodeId peer) {
        WireVersions spoken = senders.get(peer);
        TrackedMember member = members.get(peer);
        if (spoken == null && member != null) {
            spoken = member.wireVersions();
        }
        return spoken == null ? own.lowest() : Math.max(own.lowest(), own.highestCommon(spoken));
    }
}
