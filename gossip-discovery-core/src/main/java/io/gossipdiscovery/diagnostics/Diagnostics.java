package io.gossipdiscovery.diagnostics;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.routing.Caller;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a node can tell about itself and the members. Get it from {@code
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
     * Returns what is wrong now, the worst first, or an empty list if all is well. The node updates
     * the list once a second, and logs when a problem begins and ends.
     */
    List<Problem> problems();

    /**
     * Makes {@link #problems} cover the calls to a service, until the subscription is closed. The
     * Spring Boot starter and the gRPC module do this for their callers.
     */
    Subscription addCaller(String service, Caller<?> caller);

    /**
     * Adds a custom value, such as a library version, that the cluster page and {@code gossip
     * settings} compare across members.
     *
     * @param name identifies the value in the comparison; must not contain spaces
     */
    void addSetting(String name, String value);

    /** Returns local instances that other nodes reported unreachable in the last ten minutes. */
    List<Instance> unreachableInstances();

    /** Lists each seed that is not a member or has been seen with another key, with the reason. */
    List<String> explainSeeds();

    /**
     * Returns how much this node doubts its own health: 0 is healthy, higher is worse. A node that
     * misses many replies is probably slow itself, so a higher score makes it wait longer before it
     * suspects others (Lifeguard §IV-A).
     */
    int localHealth();

    /**
     * Returns whether this node seems to be cut off, because no other node replies. An isolated
     * node keeps its view of the cluster and declares no other node dead.
     */
    boolean isIsolated();

    /**
     * Returns whether this node has just started and still waits for the members that its seeds
     * know. That ends when its view equals that of a peer, when it turns out to have no seeds, or
     * after about 5 s.
     */
    boolean isJoining();

    /**
     * Returns whether this node has a view of the cluster: it has learned what another node knows,
     * or it has no seed other than itself. Until then, a service that is missing from the catalog
     * is unknown rather than absent. Time alone never makes this true.
     */
    boolean hasView();

    /**
     * Returns whether peers seem unable to reach this node's advertised address: they reply to this
     * node's probes, but none of their probes has arrived.
     */
    boolean isUnreached();

    /** Returns counters of packets and protocol events by name. */
    SortedMap<String, Long> counters();

    /**
     * Returns why this node does not work now, or empty if it makes progress. After an {@link
     * OutOfMemoryError} on its thread, a node starts again by itself with a new id. Meanwhile the
     * catalog does not change, and other nodes prefer other instances to those of this node.
     */
    Optional<String> failure();
}
