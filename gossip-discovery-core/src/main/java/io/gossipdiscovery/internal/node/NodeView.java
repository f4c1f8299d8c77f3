package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.callbacks.Watchers;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The members, catalog and health that the application sees. Only the event loop updates this
 * state, and any thread may read it.
 */
final class NodeView implements SwimListener {

    private final NodeExecutors threads;
    private final Watchers watchers;
    private final CatalogDriver driver;
    private final AtomicBoolean isNotifying = new AtomicBoolean();
    private final AtomicLong changes = new AtomicLong();
    private volatile NodeId self;
    private volatile int peers;
    private volatile int localHealth;
    private volatile boolean isIsolated;
    private volatile boolean isUnreached;

    private boolean isRejoining;

    /** Creates a state that is empty until the first {@link #publish}. */
    NodeView(NodeId self, CatalogDriver driver, NodeExecutors threads) {
        this.self = self;
        this.driver = driver;
        this.threads = threads;
        watchers = new Watchers(threads.callbacks, System::nanoTime);
    }

    NodeId self() {
        return self;
    }

    List<Member> members() {
        return driver.members();
    }

    Optional<Member> member(Address address) {
        return driver.members.at(address);
    }

    CatalogSnapshot catalog() {
        return driver.catalog();
    }

    int localHealth() {
        return localHealth;
    }

    boolean isIsolated() {
        return isIsolated;
    }

    /** Returns whether the probes of other nodes do not arrive at the advertised address. */
    boolean isUnreached() {
        return isUnreached;
    }

    @Override
    public void reachabilityChanged(boolean isReachable) {
        isUnreached = !isReachable;
    }

    /** Returns a number that grows with each change of the members or the catalog. */
    long changes() {
        return changes.get();
    }

    /** Returns the number of other live members. */
    int peers() {
        return peers;
    }

    <T> Subscription watch(Supplier<T> snapshot, Consumer<? super T> watcher, Executor executor) {
        return watchers.add(snapshot, watcher, executor);
    }

    /** Applies the changes of the members, and notifies watchers. Event loop only. */
    void publish(Swim swim) {
        if (!isRejoining) {
            self = swim.self();
            peers = swim.peers();
        }

        localHealth = swim.localHealth();
        isIsolated = swim.isIsolated();
        driver.run(System.nanoTime());
    }

    /** Records a change of the members or the catalog. */
    void changed() {
        changes.incrementAndGet();
        notifyWatchers();
    }

    /** Asynchronously notifies each watcher whose snapshot has changed. */
    void notifyWatchers() {
        if (watchers.isWatched() && isNotifying.compareAndSet(false, true)) {
            threads.background.execute(() -> {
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
}
