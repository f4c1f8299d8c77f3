package io.gossipdiscovery.diagnostics;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Instance;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Diagnostic information about a node and its cluster. Get it from {@code
 * GossipDiscovery.diagnostics()}.
 *
 * <p>Thread-safe. No method blocks or does I/O. After the node is closed, the methods return its
 * last state. Only this library implements this interface.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface Diagnostics {

    /**
     * Returns the current problems, the most severe first, or an empty list if there are none. The
     * node updates the list once a second, and logs when a problem begins and ends.
     */
    List<Problem> problems();

    /** Returns this node's instances that other nodes reported unreachable in the last ten minutes. */
    List<Instance> unreachableInstances();

    /**
     * Returns one line for each seed that is not a live member or uses a different encryption key.
     * The line gives the seed and the reason, such as "connection refused".
     */
    List<String> explainSeeds();

    /**
     * Returns this node's local health score, where 0 is healthy and higher is worse. A node that
     * misses many replies is probably slow itself, so a higher score makes it wait longer before it
     * suspects others (Lifeguard §IV-A).
     */
    int localHealth();

    /**
     * Returns whether this node seems to be cut off, because several probes in a row got no reply.
     * An isolated node keeps its view of the cluster and declares no other node dead.
     */
    boolean isIsolated();

    /** Returns whether this node has joined its cluster. */
    JoinStatus joinStatus();

    /**
     * Returns whether peers seem unable to reach this node's advertised address: they reply to this
     * node's probes, but none of their probes has arrived.
     */
    boolean isUnreached();

    /** Returns counters of packets and protocol events by name. */
    SortedMap<String, Long> counters();

    /**
     * Returns a description of the failure if this node has crashed internally or is stuck, or
     * empty if it is working. After an {@link OutOfMemoryError} on its thread, a node starts again
     * by itself with a new id. Meanwhile the catalog does not change, and other nodes prefer other
     * instances to those of this node.
     */
    Optional<String> failure();
}
