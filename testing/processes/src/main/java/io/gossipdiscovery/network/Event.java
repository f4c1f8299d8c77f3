package io.gossipdiscovery.network;

/**
 * Something that a node noticed. An {@link Agent} prints it as one line.
 *
 * @param nanos time on the monotonic clock, which all processes of a machine share
 * @param node the node that noticed it
 * @param kind what happened
 * @param member the member to which it happened, often the node itself
 * @param generation generation of that member, or 0
 * @param value the counter for {@link Kind#FAILURES} and {@link Kind#FOREIGN_PACKETS}, else 0
 */
public record Event(long nanos, int node, Kind kind, int member, long generation, long value) {

    /** What can happen. */
    public enum Kind {
        /** The JVM has started and stopped a node, so the classes are loaded. */
        WARM,
        /** The node is about to start. */
        STARTING,
        /** The node has started. */
        STARTED,
        ALIVE,
        SUSPECT,
        DEAD,
        LEFT,
        /** The node no longer stores anything about the member. */
        FORGOTTEN,
        /** The node received new metadata of the member. */
        METADATA,
        /** The node is about to change its own metadata. */
        CHANGING,
        /** The node is about to leave. */
        LEAVING,
        /** Number of unexpected errors inside the node so far. */
        FAILURES,
        /** Number of packets so far that were no gossip of this cluster. */
        FOREIGN_PACKETS;

        boolean isStatus() {
            return this == ALIVE || this == SUSPECT || isRemoval();
        }

        boolean isRemoval() {
            return this == DEAD || this == LEFT || this == FORGOTTEN;
        }
    }

    String line() {
        return String.format("%d %d %s %d %d %d", nanos, node, kind, member, generation, value);
    }

    static Event parse(String line) {
        String[] words = line.split(" ");
        return new Event(
                Long.parseLong(words[0]),
                Integer.parseInt(words[1]),
                Kind.valueOf(words[2]),
                Integer.parseInt(words[3]),
                Long.parseLong(words[4]),
                Long.parseLong(words[5]));
    }
}
