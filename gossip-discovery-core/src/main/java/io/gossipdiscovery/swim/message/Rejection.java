package io.gossipdiscovery.swim.message;

/** Why a packet was dropped. Each reason has a counter. */
public enum Rejection {
    /** The packet ends in the middle of a field. */
    TRUNCATED,
    /** A TCP connection that sent nothing, such as a port check. */
    EMPTY,
    /** Does not start like a packet of this protocol: another program has sent it. */
    FOREIGN,
    /** Uses a version of the format that this node does not know. */
    VERSION,
    /**
     * The checksum does not match: the packet was altered in transit, or it is encrypted and
     * belongs to a cluster with another name.
     */
    CORRUPT,
    /** Not encrypted, although this node accepts only encrypted packets. */
    NOT_ENCRYPTED,
    /** Encrypted with a key that this node does not have. */
    UNKNOWN_KEY,
    /** A duplicate or replay of an encrypted packet that was already received. */
    REPEATED,
    /** Belongs to another cluster. */
    CLUSTER,
    /** Has a message type that this node does not know. */
    TYPE,
    /** Has a valid header, but its contents are invalid. */
    MALFORMED,
    /** Contains a counter above {@link WireFormat#MAX_COUNTER}. */
    COUNTER_TOO_HIGH,
    /** Larger than the limit of its transport. */
    OVERSIZED,
    /** Meant for another generation of this node, such as the process before a restart. */
    WRONG_GENERATION,
    /** Names this node's address as its sender, for example because a seed is this node itself. */
    OWN_ADDRESS,
    /** Waited in the socket while this process was paused for so long that it is out of date. */
    STALE,
    /** A ping request whose sender or target is not a known member. */
    UNKNOWN_MEMBER,
    /** This node has reached a limit for members, connections or requests. */
    CAPACITY,
    /** Large metadata of a member, while the metadata of all members uses too much memory. */
    METADATA_LIMIT
}
