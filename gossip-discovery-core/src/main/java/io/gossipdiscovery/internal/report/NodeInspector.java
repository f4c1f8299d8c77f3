package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.diagnostics.Diagnostics;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Extends the public {@link Diagnostics} with internal information about a node, for use by the
 * cluster page, the metrics and the bridge. Thread-safe, and no method blocks.
 */
public interface NodeInspector extends Diagnostics {

    /** Returns the configuration that the node was started with. */
    NodeConfig config();

    /**
     * Collects the versions and settings of all live members and reports the differences. The
     * future completes on a thread of this node.
     *
     * @param timeout maximum time to wait for members that do not answer
     * @throws IllegalStateException if this node has left or is closed
     */
    CompletableFuture<SettingsComparison> compareSettings(Duration timeout);

    /**
     * Reports to another node that this application cannot connect to one of its instances. That
     * node logs a warning and adds the instance to its {@link #unreachableInstances}. This method
     * does not block.
     *
     * @param owner the node that announces the instance
     */
    void reportUnreachable(NodeId owner, Instance instance);

    /** Returns this node's key ids and the members that lag behind in a key rotation. */
    EncryptionStatus encryption();

    /** Explains why this node considers the member at an address alive, suspect or dead. */
    Explanation explain(Address address);

    /** Returns what happened in the last hour: up to 500 entries, oldest first. */
    List<HistoryEntry> history();

    /**
     * Returns the instances that stopped, crashed or were deregistered in the last hour and have
     * not come back, oldest first. Instances that stopped before this node started may be missing.
     *
     * <p>At most 400 are kept. At that limit, the service with the most entries loses its oldest
     * one.
     *
     * <p>Failed restarts of a crashed service are not listed, so that they do not hide the original
     * crash. A restart has failed if the new instance shuts down without ever becoming UP.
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

    /** Returns the last few nodes whose probes have arrived at this node's advertised address. */
    List<Address> reachedBy();

    /**
     * Returns the CPU time that the event loop of this node has used. Returns zero if the node is
     * closed, or if the JVM does not measure it.
     */
    Duration cpuTime();

    /**
     * Returns the result of the latest attempt to resolve each seed to addresses, in the order in
     * which the seeds are configured.
     */
    List<SeedLookup> seeds();

    /**
     * Returns a future that completes when the node knows another live node, which may be before it
     * has the catalog. The future fails if the node is closed first.
     */
    CompletableFuture<Void> firstPeer();
}
