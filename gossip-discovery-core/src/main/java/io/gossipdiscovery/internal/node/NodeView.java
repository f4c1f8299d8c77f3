package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.catalog.UnansweredCalls;
import io.gossipdiscovery.internal.node.supervisor.ProtocolRuntime;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.internal.transport.PortProbe;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The members, catalog and health that the application sees. Only the event loop updates this
 * state, and any thread may read it.
 */
public final class NodeView implements SwimListener, CatalogDriver.Host {

    private final NodeExecutors threads;
    private final Network network;
    private final Supplier<ProtocolRuntime> runtime;
    private final Watchers watchers;
    private final CatalogDriver driver = new CatalogDriver(this);
    private final UnansweredCalls unansweredCalls = new UnansweredCalls(this::sweepIn);
    private final AtomicBoolean isNotifying = new AtomicBoolean();
    private final AtomicLong changes = new AtomicLong();
    private volatile NodeId self;
    private volatile BiConsumer<CatalogSnapshot, CatalogSnapshot> catalogListener = (before, after) -> {};
    private volatile int peers;
    private volatile int localHealth;
    private volatile boolean isIsolated;
    private volatile List<Address> reachedBy = List.of();
    private Future<?> nextWakeUp = CompletableFuture.completedFuture(null);
    private boolean isRejoining;

    /**
     * Creates a state that is empty until the first {@link #publish}.
     *
     * @param runtime returns the newest runtime, whose event loop updates this state
     */
    NodeView(NodeId self, NodeExecutors threads, Network network, Supplier<ProtocolRuntime> runtime) {
        this.self = self;
        this.threads = threads;
        this.network = network;
        this.runtime = runtime;
        watchers = new Watchers(threads.callbacks(), System::nanoTime);
    }

    /**
     * Sets the listener that is called with the old and the new catalog on each update. The
     * listener must not block.
     */
    void setCatalogListener(BiConsumer<CatalogSnapshot, CatalogSnapshot> listener) {
        catalogListener = listener;
    }

    public NodeId self() {
        return self;
    }

    public List<Member> members() {
        return driver.members();
    }

    public Optional<Member> member(Address address) {
        return driver.member(address);
    }

    public CatalogSnapshot catalog() {
        return driver.catalog();
    }

    public int localHealth() {
        return localHealth;
    }

    public boolean isIsolated() {
        return isIsolated;
    }

    List<Address> reachedBy() {
        return reachedBy;
    }

    /** Returns a number that grows with each change of the members or the catalog. */
    public long changes() {
        return changes.get();
    }

    /** Returns the number of other live members. */
    int peers() {
        return peers;
    }

    public <T> Subscription watch(Supplier<T> snapshot, Consumer<? super T> watcher, Executor executor) {
        return watchers.add(snapshot, watcher, executor);
    }

    /** Applies the changes of the members, and notifies watchers. Event loop only. */
    void publish(Swim swim) {
        if (!isRejoining) {
            self = swim.self();
            peers = swim.peers();
        }
        reachedBy = swim.reachedBy();
        driver.run(System.nanoTime());
    }

    CatalogDriver driver() {
        return driver;
    }

    /**
     * Makes the event loop start the port checks that are due. They are started by {@link #publish}, which runs at the
     * end of each event loop iteration.
     */
    void startChecksSoon() {
        runtime.get().command((swim, now) -> driver.requestRun());
    }

    UnansweredCalls unansweredCalls() {
        return unansweredCalls;
    }

    private void sweepIn(long nanos) {
        ProtocolRuntime current = runtime.get();
        Runnable sweep = () -> current.command((swim, now) ->
                unansweredCalls.sweep(catalog(), members -> swim.probeOnDemand(now, members), System.nanoTime()));
        try {
            current.eventLoop().schedule(sweep, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            // The node is closed or restarts, which must not fail the application's call.
        }
    }

    @Override
    public void wakeUpIn(long nanos) {
        nextWakeUp.cancel(false);
        nextWakeUp = runtime.get().eventLoop().schedule(this::startChecksSoon, nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public List<Member> protocolMembers() {
        return runtime.get().decoder().members();
    }

    @Override
    public void start(PortCheckScheduler.Check check) {
        ProtocolRuntime current = runtime.get();
        network.probe(
                check, new PortProbe.Threads(current.eventLoop(), threads.blockingChecks()), (result, failure) -> {
                    if (check instanceof PortCheckScheduler.InstanceCheck it) {
                        current.command((swim, now) -> driver.checked(it, result, now));
                    } else {
                        complete((PortCheckScheduler.BalancerCheck) check, failure, current);
                    }
                });
    }

    /**
     * Passes the result of a port check to the load balancer that requested it, and then reports to the driver whether
     * the check has passed. The load balancer is called outside the event loop, because it takes locks and runs
     * application code.
     */
    private void complete(
            PortCheckScheduler.BalancerCheck check, @Nullable Throwable failure, ProtocolRuntime current) {
        boolean needsHandshake = failure == null && check.request().needsHandshake();
        CompletableFuture.completedFuture(check)
                .thenApplyAsync(
                        it -> it.request().complete(it.startNanos(), failure),
                        needsHandshake ? threads.blockingChecks() : threads.checkResults())
                .whenComplete((hasPassed, error) -> current.command((swim, now) -> {
                    driver.checked(check, error == null && hasPassed);
                    if (error != null) {
                        current.eventLoop().failed(error);
                    }
                }));
    }

    @Override
    public void published(CatalogSnapshot before, CatalogSnapshot after) {
        catalogListener.accept(before, after);
        changes.incrementAndGet();
        notifyWatchers();
    }

    /** Asynchronously notifies each watcher whose snapshot has changed. */
    void notifyWatchers() {
        if (watchers.isWatched() && isNotifying.compareAndSet(false, true)) {
            threads.background().execute(() -> {
                isNotifying.set(false);
                watchers.changed();
            });
        }
    }

    /** Removes all watchers. The last members and catalog stay readable. */
    void close() {
        watchers.close();
    }

    @Override
    public void rejoinChanged(boolean isRejoining) {
        this.isRejoining = isRejoining;
        // Reset the flag, because the event loop may have crashed after setting it but before
        // scheduling the task that notifies the watchers.
        isNotifying.set(false);
    }

    @Override
    public void localHealthChanged(int score) {
        localHealth = score;
    }

    @Override
    public void isolationChanged(boolean isIsolated) {
        this.isIsolated = isIsolated;
    }
}
