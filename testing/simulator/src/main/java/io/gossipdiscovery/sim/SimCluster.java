package io.gossipdiscovery.sim;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.calls.CalledServices;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.sim.network.SimNetwork;
import io.gossipdiscovery.sim.runtime.SimAddresses;
import io.gossipdiscovery.sim.runtime.SimFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster: real protocol code, a simulated network, virtual time, one random seed.
 *
 * <pre>{@code
 * SimCluster cluster = SimCluster.of(30).seed(seed).scenario("one crash").build();
 * cluster.startAll();
 * cluster.runUntil(cluster::converged, Duration.ofSeconds(10));
 * cluster.crash(7);
 * cluster.runUntil(cluster::converged, Duration.ofSeconds(15));
 * assertThat(cluster.detections().falseDeaths()).isEmpty();
 * }</pre>
 *
 * <p>The same seed and the same commands give the same run, packet by packet, on any computer. The
 * {@link Invariants} are checked all the time. If one is broken, a {@link SimFailure} says how to
 * repeat the run. Not thread-safe.
 */
public final class SimCluster {
    /** How often {@link #runUntil} checks its condition. */
    private static final long CHECK_NANOS = 10_000_000;

    private final SimWorld world;

    /** A node that did not know the truth when {@link #converged} was last called. */
    private @Nullable SimNode different;

    SimCluster(SimWorld world) {
        this.world = world;
    }

    /** Starts to describe a cluster of this size. */
    public static SimSetup of(int nodes) {
        return new SimSetup(nodes);
    }

    public int size() {
        return world.nodes().size();
    }

    public SimNode node(int index) {
        return world.node(index);
    }

    /** The network. Its methods set faults. */
    public SimNetwork network() {
        return world.network();
    }

    /** Which nodes saw others as SUSPECT, DEAD or LEFT, and whether that was right. */
    public Detections detections() {
        return world.detections();
    }

    /** Virtual time since the simulation began. */
    public Duration now() {
        return Duration.ofNanos(world.nowNanos());
    }

    /** Number of events so far. */
    public long eventCount() {
        return world.loop().eventCount();
    }

    /** Hash of everything that happened so far. Two runs are the same if their hashes are equal. */
    public long fingerprint() {
        return world.trace().fingerprint();
    }

    /** Starts a process on a node that has none. */
    public void start(int node) {
        start(node, world.setup().instancesOf(node));
    }

    /** Starts a process that serves these instances. */
    public void start(int node, List<Instance> instances) {
        start(node, 0, instances);
    }

    /**
     * Starts a process that serves these instances. If the generation is 0, it gets the next one.
     */
    public void start(int node, long generation, List<Instance> instances) {
        command(() -> world.node(node).start(generation, instances));
    }

    /**
     * Starts a process with a given generation, for example a lower one, as after a clock change.
     * No generation can be used twice.
     */
    public void start(int node, long generation) {
        start(node, generation, world.setup().instancesOf(node));
    }

    /** Starts all nodes at once. */
    public void startAll() {
        IntStream.range(0, size()).forEach(this::start);
    }

    /** Ends a process like {@code kill -9}. Its machine refuses connections from now on. */
    public void kill(int node) {
        command(() -> world.node(node).end(false));
    }

    /** Ends a process together with its machine. Nothing answers any more. */
    public void crash(int node) {
        command(() -> world.node(node).end(true));
    }

    /** Crashes a node and starts a new process at once. */
    public void restart(int node) {
        crash(node);
        start(node);
    }

    /** Stops a process from running. Its machine still accepts connections. */
    public void pause(int node) {
        command(() -> world.node(node).pause());
    }

    /**
     * Limits the CPU time of a node's present process: reading an input, changing a member, sending
     * a packet and starting a check each take this long. Zero ends the limit.
     */
    public void limitCpu(int node, Duration perStep) {
        world.trace().note(node, "CPU time for a step", perStep);
        node(node).cpu().setStepNanos(perStep.toNanos());
    }

    /** Suspends a machine, like a closed laptop: nothing answers, and its monotonic clock stops. */
    public void sleep(int node) {
        command(() -> world.node(node).sleep());
    }

    /** Sets the wall clock of a running node forward, or back if the duration is negative. */
    public void moveWallClock(int node, Duration by) {
        SimClocks clocks = node(node).clocks();
        clocks.moveWallClock(by.toNanos());
        command(node, "set its clock", (it, now) -> it.compareClocks(now, clocks.wallMillis()));
    }

    /** Ends a pause or a sleep. */
    public void resume(int node) {
        command(() -> world.node(node).resume());
    }

    /** Lets a node leave the cluster. Its process ends after that. */
    public void leave(int node) {
        command(() -> world.node(node).leave());
    }

    /** Replaces the instances that a node serves. */
    public void setInstances(int node, List<Instance> instances) {
        world.trace().note(node, "instances", instances.size());
        command(node, "change its instances", (it, now) -> it.setInstances(now, instances));
    }

    /** Replaces the seeds of a node, as a new answer from DNS does. */
    public void setSeeds(int node, int... seeds) {
        List<Address> addresses = IntStream.of(seeds).mapToObj(SimAddresses::of).toList();
        command(node, "change its seeds", (it, now) -> it.setSeeds(now, addresses));
    }

    /** Lets a node probe the members that leave its calls unanswered. The calls use the time of {@link #now}. */
    public void sweep(int node, Catalog catalog, CalledServices calls) {
        command(
                node,
                "probe on demand",
                (it, now) -> calls.pings()
                        .run(
                                catalog,
                                silent -> it.probeOnDemand(now, silent),
                                entry -> it.replyOf(now, entry.node().address()),
                                now().toNanos()));
    }

    /** Lets a node check another one now. */
    public void checkNow(int node, int member) {
        command(
                node,
                "check a member",
                (it, now) -> it.checkNow(now, node(member).address()));
    }

    /**
     * Lets a node wait until a fraction of the others has its metadata.
     *
     * @return the id for {@link SimNode#visibility}
     */
    public long awaitVisible(int node, double fraction, Duration timeout) {
        long waitId = node(node).output().waits().start();
        command(node, "wait", (it, now) -> it.awaitVisible(now, waitId, fraction, timeout.toNanos()));
        return waitId;
    }

    /** Lets a node publish an event. */
    public void publish(int node, String name, byte[] payload) {
        command(node, "publish", (it, now) -> it.publish(now, name, payload));
    }

    /** Lets a node ask all live members. The simulation fails if an application is asked twice. */
    public void query(int node, byte[] payload, Duration timeout) {
        var query = new Message.Query(node(node).queries().asks(), "test", payload);
        command(node, "ask", (it, now) -> it.query(now, query, timeout.toNanos()));
    }

    /** Returns a line for each event that a live node has missed without being told. */
    public List<String> silentGaps() {
        return world.events()
                .silentGaps(world.nodes().stream()
                        .filter(SimNode::isAlive)
                        .map(SimNode::events)
                        .toList());
    }

    /** Runs a command later, while the simulation runs. */
    public void in(Duration delay, Runnable command) {
        world.loop().in(delay.toNanos(), command);
    }

    /** Runs the simulation for some time. */
    public void runFor(Duration duration) {
        command(() -> {
            world.loop().runUntil(world.nowNanos() + duration.toNanos());
            checkMembers();
        });
    }

    /**
     * Runs the simulation until a condition holds. It is checked every 10 ms.
     *
     * @return how long it took
     * @throws SimFailure if the condition does not hold within the limit
     */
    public Duration runUntil(BooleanSupplier condition, Duration limit) {
        long startNanos = world.nowNanos();
        long endNanos = startNanos + limit.toNanos();
        command(() -> {
            long checkNanos = startNanos;
            do {
                if (world.nowNanos() >= checkNanos) {
                    if (condition.getAsBoolean()) {
                        break;
                    }
                    checkNanos = world.nowNanos() + CHECK_NANOS;
                }
            } while (world.loop().runNext(endNanos));
            checkMembers();
        });
        if (!condition.getAsBoolean()) {
            throw world.failure("The condition did not hold within " + limit + differences(), null);
        }
        return Duration.ofNanos(world.nowNanos() - startNanos);
    }

    /**
     * Whether each running node sees exactly the running nodes of its cluster as ALIVE, and has
     * their latest metadata. Paused nodes do not matter.
     */
    public boolean converged() {
        for (List<SimNode> nodes : clusters()) {
            different = new Convergence(world, nodes).findDifferent(different);
            if (different != null) {
                return false;
            }
        }
        return true;
    }

    /** Whether these nodes have converged, as if there were no others. */
    public boolean converged(int... nodes) {
        List<SimNode> side = IntStream.of(nodes).mapToObj(world::node).toList();
        return new Convergence(world, side).findDifferent(null) == null;
    }

    private void checkMembers() {
        for (SimNode node : world.nodes()) {
            if (node.isAlive()) {
                world.invariants().checkMembers(node);
            }
        }
    }

    /** Returns the running nodes of each cluster. */
    private Collection<List<SimNode>> clusters() {
        Map<String, List<SimNode>> clusters = new LinkedHashMap<>();
        for (SimNode node : world.nodes()) {
            if (node.isRunning()) {
                clusters.computeIfAbsent(node.config().cluster(), name -> new ArrayList<>())
                        .add(node);
            }
        }
        return clusters.values();
    }

    private String differences() {
        StringBuilder text = new StringBuilder();
        for (List<SimNode> nodes : clusters()) {
            new Convergence(world, nodes)
                    .differences()
                    .forEach(line -> text.append("\n  ").append(line));
        }
        return text.toString();
    }

    private void command(int node, String what, ObjLongConsumer<SwimProtocol> action) {
        command(() -> world.node(node).command(what, action));
    }

    /** Runs a command. If it fails, the error says how to repeat the run. */
    private void command(Runnable action) {
        try {
            action.run();
        } catch (SimFailure e) {
            throw e;
        } catch (RuntimeException | AssertionError e) {
            throw world.failure("A node or the test threw " + e, e);
        }
    }
}
