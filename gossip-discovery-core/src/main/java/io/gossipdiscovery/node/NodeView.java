package io.gossipdiscovery.node;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Subscription;
import io.gossipdiscovery.catalog.Watchers;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.swim.Swim;
import io.gossipdiscovery.swim.runtime.SwimListener;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The members, catalog and health that the application sees. Only the event loop updates this
 * state; any thread may read it.
 */
public final class NodeView implements SwimListener {
    private final Executor background;
    private final Watchers watchers = new Watchers();
    private final AtomicBoolean isNotifying = new AtomicBoolean();
    private final AtomicLong changes = new AtomicLong();
    private volatile NodeId self;
    private volatile List<Member> members = List.of();
    private volatile Catalog catalog = Catalog.EMPTY;

    /** The member list from which the catalog was last built. The catalog is rebuilt on demand. */
    private volatile List<Member> listed = members;

    private volatile int peers;
    private volatile int localHealth;
    private volatile boolean isIsolated;
    private boolean isChanged = true;
    private boolean isRejoining;

    /**
     * Creates a view that is empty until the first {@link #publish}.
     *
     * @param background notifies the application's watchers when members or services change
     */
    NodeView(NodeId self, Executor background) {
        this.self = self;
        this.background = background;
    }

    public NodeId self() {
        return self;
    }

    public List<Member> members() {
        return members;
    }

    public Optional<Member> member(Address address) {
        return members.stream().filter(m -> m.id().address().equals(address)).findFirst();
    }

    public Catalog catalog() {
        if (listed != members) {
            synchronized (this) {
                List<Member> latest = members;
                catalog = catalog.next(latest);
                listed = latest;
            }
        }
        return catalog;
    }

    public int localHealth() {
        return localHealth;
    }

    public boolean isIsolated() {
        return isIsolated;
    }

    /** Returns a number that grows with each change of the members or the catalog. */
    public long changes() {
        return changes.get();
    }

    /** Returns the number of other live members. */
    int peers() {
        return peers;
    }

    public <T> Subscription watch(
            Supplier<T> snapshot, Consumer<? super T> watcher, Executor executor) {
        return watchers.add(snapshot, watcher, executor);
    }

    /** Copies the protocol's member list, if changed, and notifies watchers. Event loop only. */
    void publish(Swim swim) {
        if (!isChanged || isRejoining) {
            return;
        }
        isChanged = false;
        self = swim.self();
        members = swim.members();
        peers = swim.peers();
        changes.incrementAndGet();
        if (watchers.isWatched() && isNotifying.compareAndSet(false, true)) {
            background.execute(
                    () -> {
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
    public void memberChanged(@Nullable Member before, @Nullable Member after) {
        isChanged = true;
    }

    @Override
    public void generationChanged(NodeId before, NodeId after) {
        isChanged = true;
    }

    /**
     * Freezes the members and services that the application sees while {@code isRejoining} is true.
     * The protocol's own member list is incomplete while the node rejoins the cluster.
     */
    @Override
    public void rejoinChanged(boolean isRejoining) {
        this.isRejoining = isRejoining;
        isChanged = true;
        isNotifying.set(false); // a failed engine may have set it without starting the task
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
