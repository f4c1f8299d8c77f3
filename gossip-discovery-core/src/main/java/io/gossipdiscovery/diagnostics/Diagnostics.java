package io.gossipdiscovery.diagnostics;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.routing.Caller;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * What a node can tell about itself and the members. Get it from {@code
 * GossipDiscovery.diagnostics()}.
 *
 * <p>Thread-safe. No method blocks or does I/O. After the node is closed, the methods return its
 * last state. Only this library implements this interface.
 */
public interface Diagnostics {

    /**
     * Returns what is wrong now, the worst first, or an empty list if all is well. The node updates
     * the list once a second by the rules of {@link ProblemTracker}, and logs when a problem begins
     * and ends.
     */
    List<Problem> problems();

    /**
     * Makes {@link #problems} cover the calls to a service, until the subscription is closed. The
     * Spring Boot starter and the gRPC module do this for their callers.
     */
    Subscription addCaller(String service, Caller<?> caller);

    /**
     * Collects the versions and settings of all live members and reports the differences. The
     * future completes on a thread of this node.
     *
     * @param timeout maximum time to wait for members that do not answer
     * @throws IllegalStateException if this node has left or is closed
     */
    CompletableFuture<SettingsComparison> compareSettings(Duration timeout);

    /**
     * Adds a custom value, such as a library version, that {@link #compareSettings} compares across
     * members.
     *
     * @param name identifies the value in the comparison; must not contain spaces
     */
    void addSetting(String name, String value);

    /** Returns local instances that other nodes reported unreachable in the last ten minutes. */
    List<Instance> unreachableInstances();

    /**
     * Tells {@code owner} that this application cannot connect to the instance, and returns at
     * once. The owner then logs a warning, and lists it in its {@link #unreachableInstances}.
     */
    void reportUnreachable(NodeId owner, Instance instance);

    /** Returns this node's key ids and the members that lag behind in a key rotation. */
    EncryptionStatus encryption();

    /** Explains why this node considers the member at an address alive, suspect or dead. */
    Explanation explain(Address address);

    /** Returns what happened in the last hour: up to 500 entries, oldest first. */
    List<HistoryEntry> history();

    /**
     * Returns the instances that ended in the last hour and do not run again: up to 400, oldest
     * first. Together with the catalog, they name the services that existed in that hour. At the
     * limit, the services with the most ended instances lose their oldest. A node that started
     * later knows only the ends that it was told. After a crash in a service, the stop of an
     * instance that never was UP is left out, so a failed restart does not hide the crash.
     */
    List<EndedInstance> endedInstances();

    /** Adds something that the application has observed to this node's {@link #history}. */
    void addToHistory(HistoryEntry entry);

    /** Returns this node's health, probe and traffic statistics for the last hour. */
    NodeActivity activity();

    /**
     * Returns a counter that increases when the members, the catalog or {@link #history} change, or
     * when a member's {@link Explanation#status} or {@link Explanation#agreement} does.
     */
    long changes();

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

    /** Returns the last few nodes whose probes have arrived at this node's advertised address. */
    List<Address> reachedBy();

    /** Returns counters of packets and protocol events by name. */
    SortedMap<String, Long> counters();

    /**
     * Returns the CPU time that the event loop of this node has used. Returns zero if the node is
     * closed, or if the JVM does not measure it.
     */
    Duration cpuTime();

    /**
     * Returns why this node does not work now, or empty if it makes progress. After an {@link
     * OutOfMemoryError} on its thread, a node starts again by itself with a new id. Meanwhile the
     * catalog does not change, and other nodes avoid this one.
     */
    Optional<String> failure();

    /** Returns the latest look-up of each seed, in the order of the settings. */
    List<SeedLookup> seeds();
}
