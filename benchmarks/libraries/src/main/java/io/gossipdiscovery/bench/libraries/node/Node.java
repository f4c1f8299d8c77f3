package io.gossipdiscovery.bench.libraries.node;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A running node of a cluster library. The port of a node identifies it. */
public interface Node {
    /** Returns the members that an application on this node would use, this node included. */
    Set<Integer> members();

    /** Changes a value of this node that all members can read. */
    void setValue(String value) throws Exception;

    /** Returns the value of a member, as this node knows it. */
    @Nullable
    String value(int member);

    /**
     * Sends an event to all members.
     *
     * @throws UnsupportedOperationException if the library has no events
     */
    void publish(String event) throws Exception;

    /** Returns the last event that this node has received. */
    @Nullable
    String lastEvent();

    /** Leaves the cluster in the way that tells the others. May return later than they know it. */
    void leave() throws Exception;

    /** Stops this node as fast as possible. */
    void close() throws Exception;
}
