package io.gossipdiscovery.internal.join;

import io.gossipdiscovery.model.Address;
import org.jspecify.annotations.Nullable;

/**
 * What a request to one address of a seed has shown.
 *
 * @param reason why a node that has not joined could not join there
 * @param node the advertised address of the node of this cluster that has answered
 * @param hasReadyPeer whether the node that rejects the request says that one of its peers has a ready instance
 */
public record SeedAnswer(Kind kind, String reason, @Nullable Address node, boolean hasReadyPeer) {

    /** How the request has ended. */
    public enum Kind {
        /** Another node of this cluster has answered. */
        NODE,
        /** The address is that of this node's own port. */
        SELF,
        /** This node has answered through a load balancer or a forwarded port, which may lead to others too. */
        FORWARDED_TO_SELF,
        /** A node with the same cluster name has another key, or no wire version in common with this one. */
        REJECTED,
        OTHER_CLUSTER,
        REFUSED,
        /** The host has not answered the attempt to connect. */
        NO_CONNECTION,
        /** The host has accepted the connection, but nothing has answered, as with a frozen process. */
        NO_REPLY,
        /** Something else keeps this node from using the seed. */
        UNUSABLE
    }

    public static SeedAnswer of(Kind kind, String reason) {
        return new SeedAnswer(kind, reason, null, false);
    }

    /** Returns whether a node has turned the request away. */
    public boolean isRejection() {
        return kind == Kind.REJECTED || kind == Kind.OTHER_CLUSTER;
    }
}
