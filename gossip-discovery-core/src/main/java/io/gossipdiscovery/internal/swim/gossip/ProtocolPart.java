package io.gossipdiscovery.internal.swim.gossip;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;

/**
 * A part of the protocol that reads the member list and sends packets. A part that also changes members takes the
 * {@code Membership} in its own constructor.
 */
public abstract class ProtocolPart {
    protected final SwimContext context;
    protected final NodeConfig config;
    protected final MemberList members;
    protected final PacketSender sender;

    protected ProtocolPart(SwimContext context, MemberList members, PacketSender sender) {
        this.context = context;
        this.config = context.config();
        this.members = members;
        this.sender = sender;
    }
}
