package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.PortChecks;
import io.gossipdiscovery.internal.catalog.records.MemberDecoder;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The members, catalog and health that the application sees. The event loop updates this state,
 * except that other threads apply this node's registrations and the results of port checks. Any
 * thread may read it.
 */
public final class NodeState implements MemberListener {
    private final ScheduledExecutorService background;
    private final Watchers watchers;
    private final AtomicBoolean isNotifying = new AtomicBoolean();
    private final AtomicLong changes = new AtomicLong();
    private volatile NodeId self;
    private final PublishedMembers members = new PublishedMembers();
    private volatile CatalogSnapshot catalog = CatalogSnapshot.empty();

    /** Builds the catalog. This field and the next two are guarded by this object's lock. */
    private final CatalogKeeper keeper = new CatalogKeeper();

    private List<Instance> registered = List.of();
    private Future<?> nextAdvance = CompletableFuture.completedFuture(null);
    private final Network network;
    private final Executor checks;
    private volatile BiConsumer<CatalogSnapshot, CatalogSnapshot> recorder = (before, after) -> {};
    private volatile int peers;
    private volatile int localHealth;
    private volatile boolean isIsolated;
    private volatile List<Address> reachedBy = List.of();

    /** The members that have changed since the last {@link #publish}. A forgotten one is null. */
    private Map<Address, @Nullable Member> pending = new LinkedHashMap<>();

    /** Whether all members must be read again, because the protocol has started anew. */
    private boolean needsAll = true;

    private boolean isRejoining;

    /** Creates a state that is empty until the first {@link #publish}. */
    NodeState(NodeId self, NodeExecutors threads, Network network) {
        this.self = self;
        background = threads.background();
        watchers = new Watchers(threads.callbacks(), System::nanoTime);
        this.network = network;
        checks = threads.checks();
    }

    /**
     * Sets the listener that is called with the old and the new catalog on each update. The
     * listener must not block.
     */
    void recordWith(BiConsumer<CatalogSnapshot, CatalogSnapshot> recorder) {
        this.recorder = recorder;
    }

    public NodeId self() {
        return self;
    }

    public List<Member> members() {
        return members.list();
    }

    Collection<Member> membersWithProblems() {
        return members.withProblems();
    }

    public Optional<Member> member(Address address) {
        return members.at(address);
    }

    public CatalogSnapshot catalog() {
        return catalog;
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

    public <T> Subscription watch(
            Supplier<T> snapshot, Consumer<? super T> watcher, Executor executor) {
        return watchers.add(snapshot, watcher, executor);
    }

    /** Applies the changes of the members, and notifies watchers. Event loop only. */
    void publish(Swim swim, MemberDecoder decoder) {
        if ((needsAll || !pending.isEmpty()) && !isRejoining) {
            applyChanges(swim, decoder);
        }
        reachedBy = swim.reachedBy();
    }

    private synchronized void applyChanges(Swim swim, MemberDecoder decoder) {
        self = swim.self();
        if (needsAll) {
            List<Member> all = new ArrayList<>(decoder.members());
            all.replaceAll(it -> it.id().equals(self) ? withRegistered(it) : it);
            keeper.update(all, System.nanoTime());
            advance();
            members.replaceAll(decoder.members());
        } else {
            updateCatalog(pending);
            members.apply(pending);
        }
        needsAll = false;
        pending = new LinkedHashMap<>(); // clearing would keep the large table of a join
        peers = swim.peers();
        changed();
    }

    /**
     * Shows this node's own instances in its catalog at once. The member list follows when the rate
     * limit allows the protocol to announce them.
     */
    synchronized void setRegistered(List<Instance> instances) {
        registered = instances;
        member(self.address()).ifPresent(it -> updateCatalog(Map.of(self.address(), it)));
        changed();
    }

    private void updateCatalog(Map<Address, ? extends @Nullable Member> announced) {
        Map<Address, @Nullable Member> latest = new LinkedHashMap<>(announced);
        latest.computeIfPresent(self.address(), (address, own) -> withRegistered(own));
        keeper.apply(latest, System.nanoTime());
        advance();
    }

    private Member withRegistered(Member own) {
        return own.withMetadata(own.metadata().orElseThrow().next(registered));
    }

    List<PortChecks.NamedBalancer> balancers() {
        return keeper.checks().balancers();
    }

    void startChecksSoon() {
        background.execute(this::tick);
    }

    /** Starts the port checks that are due, and schedules the next run if anything is pending. */
    private void advance() {
        keeper.advance(System.nanoTime()).forEach(this::start);
        CatalogSnapshot before = catalog;
        catalog = keeper.catalog();
        recorder.accept(before, catalog);
        nextAdvance.cancel(false);
        keeper.waitNanos()
                .ifPresent(
                        it ->
                                nextAdvance =
                                        background.schedule(this::tick, it, TimeUnit.NANOSECONDS));
    }

    private synchronized void tick() {
        CatalogSnapshot before = catalog;
        advance();
        if (catalog != before) {
            changed();
        }
    }

    private void start(PortChecks.Check check) {
        try {
            checks.execute(() -> check(check));
        } catch (OutOfMemoryError e) {
            keeper.checks().end(check, false); // no thread can start now, so try again later
        }
    }

    private void check(PortChecks.Check check) {
        if (check instanceof PortChecks.BalancerCheck it) {
            check(it);
        } else {
            check((PortChecks.InstanceCheck) check);
        }
    }

    private void check(PortChecks.InstanceCheck check) {
        TcpProbe.Result result = TcpProbe.Result.LOCAL_ERROR;
        try {
            result = network.probe(check, PortChecks.TIMEOUT);
        } finally {
            synchronized (this) {
                if (keeper.checked(check, result, System.nanoTime())) {
                    tick();
                }
            }
        }
    }

    private void check(PortChecks.BalancerCheck check) {
        boolean wasAccepted = false;
        try {
            wasAccepted = check.source().check().test(check.request());
        } finally {
            synchronized (this) {
                keeper.checks().end(check, wasAccepted);
                tick();
            }
        }
    }

    private void changed() {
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
        pending.put(Objects.requireNonNullElse(after, before).id().address(), after);
    }

    @Override
    public void generationChanged(NodeId before, NodeId after) {
        needsAll = true;
    }

    /**
     * Freezes the members and services that the application sees while {@code isRejoining} is true.
     * The protocol's own member list is incomplete while the node rejoins the cluster.
     */
    @Override
    public void rejoinChanged(boolean isRejoining) {
        this.isRejoining = isRejoining;
        needsAll = true;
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
