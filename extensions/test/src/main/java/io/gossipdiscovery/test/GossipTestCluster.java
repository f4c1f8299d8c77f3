package io.gossipdiscovery.test;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.SecurityMode;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.test.internal.MemoryCluster;
import io.gossipdiscovery.test.internal.MemoryNetwork;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster for tests. Its nodes run the real protocol in this JVM, without sockets. A test can
 * register instances, kill and restart nodes, and cut the network. Changes take a moment to spread:
 * wait for them with {@link #awaitConverged()}.
 *
 * <p>Nodes are numbered from 0. The node of the application under test can be part of the cluster,
 * but has no number. Thread-safe, but tests that change the same cluster must not run in parallel.
 * An invalid node number causes an {@link IndexOutOfBoundsException}. Only this library implements
 * this interface.
 *
 * @since 0.1.0
 */
public interface GossipTestCluster extends AutoCloseable {
    /**
     * Starts a cluster on a new network in memory. Does not wait until the nodes know each other.
     */
    static GossipTestCluster start(int nodes) {
        return new MemoryCluster(
                new MemoryNetwork(),
                NodeConfig.local().security(it -> it.withMode(SecurityMode.NONE)),
                Collections.nCopies(nodes, List.of()),
                Stream::empty);
    }

    /** Returns the number of nodes, including stopped ones, without the application's node. */
    int size();

    /** Returns a node by its number. It may have been stopped. */
    @UnstableApi
    GossipDiscovery node(int node);

    /** Registers an instance on a node. Replaces an instance with the same service and id. */
    void register(int node, Instance instance);

    /** Deregisters an instance from all nodes. Returns whether any node had registered it. */
    @UnstableApi
    boolean deregister(Instance.Key instance);

    /** Stops a node as {@code kill -9} does: other nodes only see that its connections close. */
    void kill(int node);

    /** Stops a node as a normal shutdown does: it tells other nodes that it leaves. */
    void leave(int node);

    /**
     * Kills a node if it is running, and starts it again at the same address with its initial
     * instances.
     */
    void restart(int node);

    /**
     * Divides the network: packets between these nodes and all other nodes are lost. The
     * application belongs to the other nodes. Replaces an earlier partition.
     */
    void partition(int... oneSide);

    /** Ends the partition. */
    void heal();

    /**
     * Waits up to a minute until all nodes agree on the instances. See {@link
     * #awaitConverged(Duration)}.
     */
    void awaitConverged();

    /**
     * Waits until every running node, including the application's node, is up to date. A node is up
     * to date if it lists exactly the instances of the nodes that it can reach, and suspects none
     * of those nodes. A node that is cut off from all others may keep its old list; it only has to
     * notice that it is isolated.
     *
     * @throws IllegalStateException if the timeout expires; the message lists the differences
     */
    void awaitConverged(Duration timeout);

    /**
     * Undoes all changes since the start: heals the partition, restarts stopped nodes and restores
     * the initial instances. Returns when the cluster has converged.
     */
    void reset();

    /** Stops all nodes without telling other nodes. */
    @Override
    void close();
}
