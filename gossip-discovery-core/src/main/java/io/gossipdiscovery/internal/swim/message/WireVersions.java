package io.gossipdiscovery.internal.swim.message;

/**
 * The versions of the wire format that a node speaks: all from {@code lowest} to {@code highest}.
 * Each packet states them, and so does the metadata of the node.
 *
 * <p>New fields, messages and rumors need no new version. See "How to change the format" in {@code
 * docs/internals/wire-format.md}.
 */
public record WireVersions(int lowest, int highest) {
    /** The range of wire format versions that this release of the library supports. */
    public static final WireVersions CURRENT = new WireVersions(1, 1);

    /**
     * A special version number which says that two nodes have no version in common. A packet with
     * this number is a <em>version notice</em>: only its header is read, and it is never answered.
     */
    public static final int NONE = 0;

    public boolean contains(int version) {
        return lowest <= version && version <= highest;
    }

    /** Returns the highest version that both nodes speak, or {@link #NONE}. */
    public int highestCommon(WireVersions other) {
        int version = Math.min(highest, other.highest);
        return contains(version) && other.contains(version) ? version : NONE;
    }

    /**
     * Describes a version conflict with a peer and says which side to upgrade. The text is meant to
     * follow a prefix such as "Cannot exchange packets with 10.0.0.8:7946: ".
     *
     * @param self what to call the side that speaks these versions, such as "this node"
     */
    public String explainConflict(WireVersions peer, String self) {
        return "it speaks wire %s and %s speaks %s, so upgrade gossip-discovery %s"
                .formatted(peer, self, this, peer.highest < lowest ? "there" : "here");
    }

    WireVersions readOrWrite(Codec codec) {
        WireVersions copy = new WireVersions(codec.int8(lowest) & 0xff, codec.int8(highest) & 0xff);
        Codec.check(NONE < copy.lowest && copy.lowest <= copy.highest, DropReason.MALFORMED);
        return copy;
    }

    @Override
    public String toString() {
        return lowest == highest ? "version " + lowest : "versions " + lowest + " to " + highest;
    }
}
