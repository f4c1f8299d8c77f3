package io.gossipdiscovery.test;

import io.gossipdiscovery.GossipDiscovery;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.config.BindConfig;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.seeds.SeedSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster for tests. Its nodes run the real protocol in this JVM, over a {@link MemoryNetwork}. A
 * test can register instances, kill and restart nodes, and cut the network. Changes take a moment
 * to spread: wait for them with {@link #awaitConverged()}.
 *
 * <p>Nodes are numbered from 0. The node of the application under test can be part of the cluster,
 * but has no number. Thread-safe, but tests that change the same cluster must not run in parallel.
 */
public final class GossipTestCluster implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    /** Longer than the 30 s for which nodes wait for a member that seems to hang. */
    private static final Duration CONVERGENCE_TIMEOUT = Duration.ofSeconds(60);

    private static final long POLL_NANOS = Duration.ofMillis(2).toNanos();

    private final MemoryNetwork network;
    private final GossipConfig config;
    private final List<List<Instance>> first;
    private final Supplier<Stream<GossipDiscovery>> application;
    private final List<GossipDiscovery> nodes = new ArrayList<>();
    private final Set<Integer> cutOff = new HashSet<>();
    private boolean isChanged;

    /**
     * Starts a cluster on a new network.
     *
     * @param config configuration of each node. Its bind address is ignored
     */
    public static GossipTestCluster start(GossipConfig config, int nodes) {
        return start(
                new MemoryNetwork(), config, Collections.nCopies(nodes, List.of()), Stream::empty);
    }

    /**
     * Starts a cluster that the node of an application can join.
     *
     * @param config configuration of each node. Its bind address is ignored
     * @param instances for each node, the instances that it registers
     * @param application returns the node of the application, or nothing while it does not run
     */
    public static GossipTestCluster start(
            MemoryNetwork network,
            GossipConfig config,
            List<List<Instance>> instances,
            Supplier<Stream<GossipDiscovery>> application) {
        GossipTestCluster cluster = new GossipTestCluster(network, config, instances, application);
        IntStream.range(0, instances.size()).forEach(i -> cluster.nodes.add(cluster.startNode(i)));
        return cluster;
    }

    private GossipTestCluster(
            MemoryNetwork network,
            GossipConfig config,
            List<List<Instance>> first,
            Supplier<Stream<GossipDiscovery>> application) {
        this.network = network;
        this.config = forTests(config);
        this.first = List.copyOf(first);
        this.application = application;
    }

    /** Returns the addresses of the first nodes, as {@code ip:port}, to use as seeds. */
    public static List<String> seeds(int nodes) {
        return IntStream.range(0, nodes).mapToObj(i -> address(i).toString()).toList();
    }

    /**
     * Returns the configuration without the flap limit, so that callers do not avoid nodes that
     * tests restart often.
     */
    public static GossipConfig forTests(GossipConfig config) {
        return config.suspicion(config.suspicion().withFlapLimit(0));
    }

    /** Returns the number of nodes, including stopped ones, without the application's node. */
    public int size() {
        return first.size();
    }

    /** Returns a node by its number. It may have been stopped. */
    public synchronized GossipDiscovery node(int node) {
        return nodes.get(node);
    }

    /** Registers an instance on a node. Replaces an instance with the same service and id. */
    public synchronized void register(int node, Instance instance) {
        isChanged = true;
        nodes.get(node).register(instance);
    }

    /** Deregisters an instance from all nodes. Returns whether any node had registered it. */
    public synchronized boolean deregister(Instance.Key instance) {
        isChanged = true;
        boolean isFound = false;
        for (GossipDiscovery node : nodes) {
            for (Instance offered : node.registered()) {
                isFound |= offered.key().equals(instance) && node.deregister(offered);
            }
        }
        return isFound;
    }

    /** Stops a node as {@code kill -9} does: other nodes only see that its connections close. */
    public synchronized void kill(int node) {
        isChanged = true;
        nodes.get(node).close();
    }

    /** Stops a node as a normal shutdown does: it tells other nodes that it leaves. */
    public synchronized void leave(int node) {
        isChanged = true;
        nodes.get(node).leave(Duration.ofSeconds(1)).join();
    }

    /** Kills a node if it runs, and starts it with its address and its first instances. */
    public synchronized void restart(int node) {
        isChanged = true;
        nodes.get(node).close();
        nodes.set(node, startNode(node));
    }

    /**
     * Divides the network: packets between these nodes and all other nodes are lost. The
     * application belongs to the other nodes. Replaces an earlier partition.
     */
    public synchronized void partition(int... oneSide) {
        isChanged = true;
        cutOff.clear();
        IntStream.of(oneSide).forEach(cutOff::add);
        Set<Address> addresses = new HashSet<>();
        cutOff.forEach(node -> addresses.add(nodes.get(node).self().address()));
        network.partition(addresses);
        running().forEach(this::probeOtherSide);
    }

    /** Ends the partition. */
    public synchronized void heal() {
        cutOff.clear();
        network.heal();
    }

    /** Waits up to a minute. See {@link #awaitConverged(Duration)}. */
    public void awaitConverged() {
        awaitConverged(CONVERGENCE_TIMEOUT);
    }

    /**
     * Waits until each running node, including the application's, lists exactly the instances of
     * the nodes that it can reach, and suspects none of them. A node that can reach no other may
     * keep its old list; it only has to notice that it is isolated.
     *
     * @throws IllegalStateException if this takes longer; the message lists the differences
     */
    public void awaitConverged(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        List<String> differing = differing();
        while (!differing.isEmpty()) {
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException(
                        "The cluster did not converge in "
                                + timeout
                                + ": "
                                + String.join("; ", differing));
            }
            LockSupport.parkNanos(POLL_NANOS);
            differing = differing();
        }
    }

    /**
     * Undoes all changes since the start: ends the partition, restarts stopped nodes and restores
     * the first instances. Returns when the cluster has converged.
     */
    public synchronized void reset() {
        if (!isChanged) {
            return;
        }
        heal();
        for (int i = 0; i < nodes.size(); i++) {
            GossipDiscovery node = nodes.get(i);
            if (!node.isRunning()) {
                nodes.set(i, startNode(i));
                continue;
            }
            List<Instance> wanted = first.get(i);
            node.registered().stream().filter(i2 -> !wanted.contains(i2)).forEach(node::deregister);
            wanted.forEach(node::register);
        }
        awaitConverged();
        isChanged = false;
    }

    /** Stops all nodes without telling other nodes. */
    @Override
    public synchronized void close() {
        nodes.forEach(GossipDiscovery::close);
    }

    private GossipDiscovery startNode(int node) {
        Address address = address(node);
        BindConfig bind = new BindConfig(address.host(), address.port(), address.port(), "", 0);
        GossipDiscovery started =
                GossipDiscovery.start(config.bind(bind), new FixedSeeds(first.size()), network);
        first.get(node).forEach(started::register);
        return started;
    }

    /**
     * Makes a node probe the nodes behind the partition now, so that it notices their loss sooner.
     */
    private void probeOtherSide(GossipDiscovery node) {
        running()
                .filter(other -> isCutOff(other) != isCutOff(node))
                .forEach(other -> node.checkNow(other.self().address()));
    }

    private synchronized List<String> differing() {
        List<String> differing = new ArrayList<>();
        List<GossipDiscovery> oneSide = running().filter(this::isCutOff).toList();
        List<GossipDiscovery> otherSide = running().filter(node -> !isCutOff(node)).toList();
        boolean isWhole = oneSide.isEmpty() || otherSide.isEmpty();
        for (List<GossipDiscovery> side : List.of(oneSide, otherSide)) {
            Map<String, Instance> offered = new TreeMap<>();
            for (GossipDiscovery node : side) {
                node.registered().forEach(instance -> offered.put(keyOf(node, instance), instance));
            }
            boolean mayBeIsolated = side.size() == 1 && !isWhole;
            for (GossipDiscovery node : side) {
                Map<String, Instance> seen = seen(node);
                if (!seen.equals(offered) && !(mayBeIsolated && node.isIsolated())) {
                    differing.add(
                            node.self() + " sees " + seen.keySet() + " of " + offered.keySet());
                }
            }
        }
        return differing;
    }

    private Stream<GossipDiscovery> running() {
        return Stream.concat(nodes.stream(), application.get()).filter(GossipDiscovery::isRunning);
    }

    private boolean isCutOff(GossipDiscovery node) {
        return cutOff.contains(nodes.indexOf(node));
    }

    /**
     * Returns the instances that a node lists. Each key is the address of the node that registered
     * the instance, the key of the instance and, if that node is not alive, {@code (suspect)}.
     */
    private static Map<String, Instance> seen(GossipDiscovery node) {
        Map<String, Instance> seen = new TreeMap<>();
        var catalog = node.catalog();
        for (String service : catalog.services()) {
            for (CatalogEntry listing : catalog.all(service)) {
                String suspicion = listing.status() == MemberStatus.ALIVE ? "" : " (suspect)";
                seen.put(
                        listing.node() + " " + listing.instance().key() + suspicion,
                        listing.instance());
            }
        }
        return seen;
    }

    private static String keyOf(GossipDiscovery node, Instance instance) {
        return node.self() + " " + instance.key();
    }

    private static Address address(int node) {
        return Address.of(HOST, MemoryNetwork.FIRST_PORT + node);
    }

    /** Returns the addresses of the cluster's nodes. */
    private record FixedSeeds(int nodes) implements SeedSource {
        @Override
        public List<Address> resolve() {
            return IntStream.range(0, nodes).mapToObj(GossipTestCluster::address).toList();
        }
    }
}
