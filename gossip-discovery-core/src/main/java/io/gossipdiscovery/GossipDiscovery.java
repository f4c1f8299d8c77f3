package io.gossipdiscovery;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Subscription;
import io.gossipdiscovery.config.ClusterSettings;
import io.gossipdiscovery.config.GossipConfig;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.ClusterEvent;
import io.gossipdiscovery.model.EncryptionStatus;
import io.gossipdiscovery.model.Explanation;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeActivity;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Visibility;
import io.gossipdiscovery.node.Messaging;
import io.gossipdiscovery.node.Network;
import io.gossipdiscovery.node.Node;
import io.gossipdiscovery.node.StartFailedException;
import io.gossipdiscovery.seeds.SeedSource;
import io.gossipdiscovery.seeds.Seeds;
import io.gossipdiscovery.swim.runtime.SwimListener;
import io.gossipdiscovery.transport.Counters;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A running node: announces the services of this application and knows those of all other nodes.
 *
 * <pre>{@code
 * GossipConfig config = GossipConfig.lan().bind("127.0.0.1", 7946).seeds("127.0.0.2:7946");
 * try (GossipDiscovery node = GossipDiscovery.start(config)) {
 *     node.register(Instance.of("cart", "cart-1", "127.0.0.1", 8080));
 *     node.catalog().routable("stock");
 * }
 * }</pre>
 *
 * <p>Thread-safe. Getters do no I/O. If the network is down or the node is closed, they return the
 * last known state. Callbacks run off the event loop, except for listeners passed to {@link
 * #start}. Futures complete on threads of this node. All threads are daemons.
 */
public final class GossipDiscovery implements AutoCloseable {
    private final Node node;

    private GossipDiscovery(Node node) {
        this.node = node;
    }

    /**
     * Starts a node and returns when its port is open. To wait for other nodes, use {@link
     * #joined}.
     *
     * @param listeners receive protocol events on the event loop, so they must return at once
     * @throws IllegalArgumentException if a seed has none of the forms of {@link
     *     Seeds#parse(String)}, or if a key is invalid
     * @throws StartFailedException if the node cannot listen at the configured address
     */
    public static GossipDiscovery start(GossipConfig config, SwimListener... listeners) {
        return start(config, Seeds.parse(config.seeds()), listeners);
    }

    /** Starts a node with these seeds instead of those in the configuration. */
    public static GossipDiscovery start(
            GossipConfig config, SeedSource seeds, SwimListener... listeners) {
        return start(config, seeds, Network.SOCKETS, listeners);
    }

    /** Starts a node on the given network, such as an in-memory network for tests. */
    public static GossipDiscovery start(
            GossipConfig config, SeedSource seeds, Network network, SwimListener... listeners) {
        Seeds all = seeds instanceof Seeds several ? several : new Seeds(List.of(seeds));
        return new GossipDiscovery(Node.start(config, all, network, List.of(listeners)));
    }

    /**
     * Returns the id of this node. In rare cases a running node takes a new id, so do not cache it.
     */
    public NodeId self() {
        return node.view().self();
    }

    public GossipConfig config() {
        return node.config();
    }

    /** Returns all known members, this node first. Dead members are forgotten after a while. */
    public List<Member> members() {
        return node.view().members();
    }

    /** Returns the services of the cluster, including those of this node. */
    public Catalog catalog() {
        return node.view().catalog();
    }

    /**
     * Calls the watcher with the current catalog of services, and again after each change. The
     * watchers of this method share one thread of this node.
     */
    public Subscription watch(Consumer<Catalog> watcher) {
        return watch(this::catalog, watcher, node.watcherThread());
    }

    /**
     * Calls the watcher with the current snapshot, and again after each change. Calls do not
     * overlap, and a slow watcher skips snapshots. If the watcher throws, the exception is logged.
     *
     * @param snapshot what to watch: {@code node::catalog} or {@code node::members}
     * @param executor runs the watcher; must not run tasks on the calling thread
     */
    public <T> Subscription watch(
            Supplier<T> snapshot, Consumer<? super T> watcher, Executor executor) {
        return node.view().watch(snapshot, watcher, executor);
    }

    /**
     * Announces an instance, or replaces the one with the same service and id. Rapid changes may be
     * batched, but a change to {@code DRAINING} is announced immediately.
     *
     * @throws IllegalArgumentException if the instances of this node exceed {@code Limits}
     * @throws IllegalStateException if this node has left or is closed
     */
    public void register(Instance instance) {
        node.services().replace(List.of(), List.of(instance));
    }

    /**
     * Removes some instances and announces others in one change. If it throws, nothing changes.
     *
     * @param removed keys of instances to remove; unknown keys are ignored
     * @param added instances to announce, as in {@link #register}
     * @throws IllegalArgumentException if the instances of this node exceed {@code Limits}
     * @throws IllegalStateException if this node has left or is closed
     */
    public void replace(Collection<Instance.Key> removed, Collection<Instance> added) {
        node.services().replace(removed, added);
    }

    /** Removes the instance with the same service and id. Returns whether there was one. */
    public boolean deregister(Instance instance) {
        return node.services().remove(instance.key());
    }

    /**
     * Returns the service instances registered on this node, in the order of their registration.
     */
    public List<Instance> registered() {
        return node.services().instances();
    }

    /**
     * Returns a future that completes when this node knows another live node. The future fails if
     * this node is closed first.
     */
    public CompletableFuture<Void> joined() {
        return node.joined();
    }

    /**
     * Returns a future that completes when enough peers have acknowledged this node's current
     * instances. On timeout, the future completes normally with the count so far. It fails if this
     * node is closed first, or while it starts again after a {@link #failure}.
     *
     * @param fraction part of the other live nodes that must confirm, 0 to 1
     */
    public CompletableFuture<Visibility> awaitVisible(double fraction, Duration timeout) {
        return node.awaitVisible(fraction, timeout);
    }

    /**
     * Announces this node's {@code UP} instances as {@code DRAINING}, so callers prefer other
     * instances. The future completes when all peers have acknowledged the change, or on timeout.
     *
     * @param timeout maximum time to wait; the instances stay draining
     */
    public CompletableFuture<Visibility> drain(Duration timeout) {
        node.services().drain();
        return node.awaitVisible(1, timeout);
    }

    /** Returns the API for publish/subscribe and request/response messaging between nodes. */
    public Messaging messaging() {
        return node.messaging();
    }

    /**
     * Collects the versions and settings of all live members and reports the differences.
     *
     * @param timeout maximum time to wait for members that do not answer
     * @throws IllegalStateException if this node has left or is closed
     */
    public CompletableFuture<ClusterSettings> compareSettings(Duration timeout) {
        return node.compareSettings(timeout);
    }

    /**
     * Adds a custom value, such as a library version, that {@link #compareSettings} compares across
     * members.
     *
     * @param name identifies the value in the comparison; must not contain spaces
     */
    public void addFact(String name, String value) {
        node.facts().put(name, value);
    }

    /**
     * Tells {@code owner} that this application cannot connect to the instance. The owner then logs
     * a warning that the registered address may be wrong.
     */
    public void reportUnreachable(NodeId owner, Instance instance) {
        node.reportUnreachable(owner, instance.host(), instance.port());
    }

    /** Returns local instances that other nodes reported unreachable in the last ten minutes. */
    public List<Instance> unreachableInstances() {
        return node.unreachableInstances();
    }

    /**
     * Probes the member at this address immediately, for example after a call to it failed. The
     * member becomes suspect only if the probe fails.
     */
    public void checkNow(Address address) {
        node.checkNow(address);
    }

    /**
     * Leaves the cluster and closes this node. The future completes when this node is closed.
     *
     * <p>If this node has published events, it first waits until all members have confirmed them. A
     * node that has just started joins the cluster for that. If the time runs out, it tells these
     * members of their loss and logs a warning.
     *
     * @param grace maximum time for the events and the leave message
     */
    public CompletableFuture<Void> leave(Duration grace) {
        return node.leave(grace);
    }

    /** Returns this node's key ids and the members that lag behind in a key rotation. */
    public EncryptionStatus encryption() {
        return node.encryption();
    }

    /** Explains why this node considers the member at an address alive, suspect or dead. */
    public Explanation explain(Address address) {
        return node.history().explain(address);
    }

    /** Returns up to 500 cluster events of the last hour, oldest first. */
    public List<ClusterEvent> events() {
        return node.history().events();
    }

    /** Adds an event observed by the application to this node's {@link #events event log}. */
    public void addEvent(ClusterEvent event) {
        node.history().add(event);
    }

    /** Returns this node's health, probe and traffic statistics for the last hour. */
    public NodeActivity activity() {
        return node.history().activity();
    }

    /**
     * Returns a counter that increases when {@link #members}, {@link #catalog} or {@link #events}
     * change, or when a member's {@link Explanation#status} or {@link Explanation#agreement} does.
     */
    public long changes() {
        return node.view().changes() + node.history().changes();
    }

    /** Lists each seed and why joining through it failed. Useful while this node has no peers. */
    public List<String> explainSeeds() {
        return node.explainSeeds();
    }

    /**
     * Returns how much this node doubts its own health: 0 is healthy, higher is worse. A node that
     * misses many replies is probably slow itself, so a higher score makes it wait longer before it
     * suspects others (Lifeguard §IV-A).
     */
    public int localHealth() {
        return node.view().localHealth();
    }

    /**
     * Returns whether this node seems to be cut off, because no other node replies. An isolated
     * node keeps its view of the cluster and declares no other node dead.
     */
    public boolean isIsolated() {
        return node.view().isIsolated();
    }

    /**
     * Returns whether peers seem unable to reach this node's advertised address: they reply to this
     * node's probes, but none of their probes has arrived.
     */
    public boolean isUnreached() {
        return node.isUnreached();
    }

    /** Returns the names of all {@link #counters}. */
    public static Set<String> counterNames() {
        return new Counters().snapshot().keySet();
    }

    /** Returns counters of packets and protocol events by name. */
    public SortedMap<String, Long> counters() {
        return node.counters().snapshot();
    }

    /**
     * Returns the CPU time that the event loop of this node has used. Returns zero if the node is
     * closed, or if the JVM does not measure it.
     */
    public Duration cpuTime() {
        return node.cpuTime();
    }

    /**
     * Returns why this node does not work now, or empty if it makes progress. After an {@link
     * OutOfMemoryError} on its thread, a node starts again by itself with a new id. Meanwhile the
     * catalog does not change, and other nodes avoid this one.
     */
    public Optional<String> failure() {
        return node.failure();
    }

    /** Returns true until this node is closed. */
    public boolean isRunning() {
        return node.isRunning();
    }

    /**
     * Stops this node without telling the other nodes, which declare it dead later. Releases the
     * port and waits a short time for running watchers.
     */
    @Override
    public void close() {
        node.close();
    }

    @Override
    public String toString() {
        return "GossipDiscovery " + self();
    }
}
