package io.gossipdiscovery.system;

import io.gossipdiscovery.diagnostics.JoinStatus;
import io.gossipdiscovery.internal.calls.CalledServices;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.join.JoinTracker;
import io.gossipdiscovery.internal.node.CatalogDriver;
import io.gossipdiscovery.internal.report.history.History;
import io.gossipdiscovery.internal.transport.TcpProbe.Result;
import io.gossipdiscovery.internal.transport.seeds.SeedLookup;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.sim.SimNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One process with a node. It connects the protocol and the catalog as a
 * real node does, and its timers stand still while it is paused.
 */
final class NodeProcess implements CatalogDriver.Host {
    private static final long SLOW_TICK_MILLIS = 1000;

    final World world;
    final int index;
    final String host;

    /** How many of the catalog's checks each host has accepted from this process. */
    final Map<String, Integer> acceptedChecks = new HashMap<>();

    private final SimNode node;
    private final CatalogDriver driver = new CatalogDriver(this);
    final CalledServices answers = new CalledServices(driver.callers(), this::sweepIn);
    private final List<Runnable> missed = new ArrayList<>();
    private final int[] firstSeeds;

    private final JoinTracker join = new JoinTracker(driver::members, this::seeds, false);
    private boolean isRunScheduled;
    private Subscription nextAdvance = () -> {};
    private @Nullable History history;

    NodeProcess(World world, int index, List<Instance> instances, int[] firstSeeds) {
        this.world = world;
        this.index = index;
        this.firstSeeds = firstSeeds;
        node = world.cluster.node(index);
        host = node.address().host();
        world.cluster.start(
                index, world.hasStartTimes ? NodeId.of(node.address(), now(), 0).generation() : 0, instances);

        node.listen(driver);
        node.listen(new RunAfterChanges());
        driver.run(nanoTime());
        every(SLOW_TICK_MILLIS, this::run); // a real node wakes up for each probe
    }

    boolean isAlive() {
        return node.isAlive();
    }

    boolean isRunning() {
        return node.isRunning();
    }

    /** Returns whether the process runs, and has not begun to stop. */
    boolean isServing() {
        return isRunning() && !node.isLeaving();
    }

    void resume() {
        world.cluster.resume(index);
        missed.forEach(task -> schedule(0, task));
        missed.clear();
    }

    /** Makes the process keep a history. Call it right after the start. */
    History keepHistory() {
        History kept = new History(self(), this::now, () -> 0, event -> {});
        node.listen(kept);
        history = kept;
        return kept;
    }

    void every(long millis, Runnable task) {
        schedule(millis, () -> {
            task.run();
            every(millis, task);
        });
    }

    /**
     * Makes a check of discovery, which counts for the question whether it has seen a port closed.
     */
    void probe(String to, Duration timeout, Consumer<Result> listener) {
        if (world.program(to).port == Result.REFUSED && world.firewall.pass(host, to) == Result.ACCEPTED) {
            world.program(to).seenClosedBy.add(host);
        }
        connect(to, timeout, listener);
    }

    /** Tries a connection to the port of an instance, and reports the result when it is known. */
    void connect(String to, Duration timeout, Consumer<Result> listener) {
        Result result = world.connect(host, to);
        Duration time = result == Result.NO_REPLY ? timeout : World.ROUND_TRIP;
        schedule(time.toMillis(), () -> listener.accept(result));
    }

    /** Ends the iteration of the event loop after the protocol has returned. */
    private final class RunAfterChanges implements MemberListener {
        @Override
        public void memberChanged(@Nullable Member before, @Nullable Member after) {
            runSoon();
        }

        @Override
        public void rejoinChanged(boolean isRejoining) {
            runSoon();
        }
    }

    private void runSoon() {
        if (!isRunScheduled) {
            isRunScheduled = true;
            schedule(0, this::run);
        }
    }

    private void run() {
        isRunScheduled = false;
        driver.run(nanoTime());
    }

    private void sweepIn(long nanos) {
        schedule((nanos + 999_999) / 1_000_000, () -> world.cluster.sweep(index, catalog(), answers));
    }

    List<ServiceCalls<?>> callers() {
        return driver.callers();
    }

    /** Starts the port checks that are due. */
    private void startChecks() {
        driver.requestRun();
        run();
    }

    @Override
    public List<Member> protocolMembers() {
        return node.members();
    }

    @Override
    public void wakeUpIn(long nanos) {
        nextAdvance.close();
        nextAdvance = schedule((nanos + 999_999) / 1_000_000, this::startChecks);
    }

    @Override
    public void start(PortCheckScheduler.Check check) {
        String to = check.target().host();

        probe(to, PortCheckScheduler.TIMEOUT, result -> {
            if (result == Result.ACCEPTED) {
                acceptedChecks.merge(to, 1, Integer::sum);
            }
            driver.checked(check, result, nanoTime());
            runSoon();
        });
    }

    @Override
    public void published(CatalogSnapshot before, CatalogSnapshot after) {
        if (before != after && history != null) {
            history.catalogChanged(before, after);
        }
    }

    long nanoTime() {
        return world.now().toNanos();
    }

    Instant now() {
        return Instant.ofEpochMilli(world.now().toMillis());
    }

    Subscription schedule(long millis, Runnable task) {
        boolean[] isCancelled = {false};
        Runnable unlessCancelled = () -> {
            if (!isCancelled[0]) {
                task.run();
            }
        };
        world.in(Duration.ofMillis(millis), () -> {
            if (isRunning()) {
                unlessCancelled.run();
            } else if (isAlive()) {
                missed.add(unlessCancelled);
            }
        });
        return () -> isCancelled[0] = true;
    }

    NodeId self() {
        return node.id();
    }

    List<Member> members() {
        return driver.members();
    }

    CatalogSnapshot catalog() {
        return driver.catalog();
    }

    JoinStatus joinStatus() {
        if (!isRunScheduled) {
            join.update(node.expectsMembers(), node.hasViewOfPeer());
        }
        return join.status();
    }

    private List<SeedLookup> seeds() {
        return IntStream.of(firstSeeds)
                .mapToObj(seed -> world.cluster.node(seed).address())
                .map(it -> new SeedLookup(it.toString(), List.of(it), "", false))
                .toList();
    }

    @Override
    public String toString() {
        return host;
    }
}
