package io.gossipdiscovery.internal.swim.message;

/** Why a packet was dropped. Each reason has a counter. */
public enum DropReason {
    /** The packet ends in the middle of a field. */
    TRUNCATED,
    /** A TCP connection that sent nothing, such as a port check. */
    EMPTY,
    /** The packet lacks this protocol's magic number, so it was sent by another program. */
    FOREIGN,
    /** Comes from a node that has no wire version in common with this one. */
    VERSION,
    /** The checksum or the authentication tag does not match, so the packet was altered in transit. */
    CORRUPT,
    /** Not encrypted, although this node accepts only encrypted packets. */
    NOT_ENCRYPTED,
    /** Encrypted with a key that this node does not have. */
    UNKNOWN_KEY,
    /** A duplicate or replay of an encrypted packet that was already received. */
    REPEATED,
    /** Belongs to another cluster. */
    CLUSTER,
    /**
     * The packet has a message type that only a later release knows. The message is ignored, but
     * the membership updates in the same packet are still applied.
     */
    UNKNOWN_MESSAGE,
    /** Has a valid header, but its contents are invalid. */
    MALFORMED,
    /**
     * A number that orders a member's updates, such as its incarnation or metadata version, exceeds
     * {@link WireFormat#MAX_COUNTER}.
     */
    COUNTER_TOO_HIGH,
    /** The packet exceeds the maximum size for the transport (UDP or TCP) by which it arrived. */
    OVERSIZED,
    /** The packet was meant for another process at this address, for example before a restart. */
    WRONG_GENERATION,
    /**
     * The packet's sender has this node's own address, for example because this node is in its own
     * seed list.
     */
    OWN_ADDRESS,
    /** Outdated, because it waited in the socket buffer during a long process pause. */
    STALE,
    /** A ping request whose sender or target is not a known member. */
    UNKNOWN_MEMBER,
    /** This node has reached a limit for members, connections or requests. */
    CAPACITY,
    /** A member's metadata does not fit within the memory limit for all metadata. */
    METADATA_LIMIT,
    /**
     * A member announces an invalid record, such as an instance that callers must not use. Only
     * that record is ignored.
     */
    INVALID_INSTANCE
}
