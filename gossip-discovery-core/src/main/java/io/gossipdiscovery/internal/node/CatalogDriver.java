package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.catalog.CatalogKeeper;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.internal.transport.TcpProbe;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The only writer of a node's catalog and member list. It collects changes of members and results
 * of port checks, and {@link #run} applies them together.
 *
 * <p>This class has no clock and does no I/O, so the simulator runs it too. Any thread may read
 * what it publishes. Only the event loop may call the other methods.
 */
public final class CatalogDriver implements MemberListener {

    /** What the driver needs from its node. */
    public interface Host {

        /** Returns all members that the protocol knows, this node first. */
        List<Member> protocolMembers();

        /** Starts a check, and later passes its result to {@link #checked}. */
        void start(PortCheckScheduler.Check check);

        /**
         * Schedules a call to {@link #requestRun} after the given delay, replacing any call that was scheduled before.
         */
        void wakeUpIn(long nanos);

        /** Called after the members or the catalog have changed. */
        void published(CatalogSnapshot before, CatalogSnapshot after);
    }

    private final Host host;
    private final CatalogKeeper keeper = new CatalogKeeper();
    final PublishedMembers members = new PublishedMembers();
    private volatile CatalogSnapshot catalog = keeper.catalog();

    /** The members that have changed since the last {@link #run}. A null value stands for a removed member. */
    private Map<Address, @Nullable Member> pending = new LinkedHashMap<>();

    /** Whether all members must be read again, because the protocol has started anew. */
    private boolean needsFullReload = true;

    private boolean isRejoining;

    /** This node's own entry in the published member list, or null before the first {@link #run}. */
    private @Nullable Member self;

    /**
     * The instances that the application has registered, or null until they are first set. The catalog lists them in
     * place of those that the protocol has announced for this node, which may lag behind.
     */
    private @Nullable List<Instance> registered;

    /**
     * Whether the next {@link #run} has work to do even if no member has changed, such as applying the result of a port
     * check.
     */
    private boolean isRunRequested;

    public CatalogDriver(Host host) {
        this.host = host;
    }

    public CatalogSnapshot catalog() {
        return catalog;
    }

    public List<Member> members() {
        return members.list();
    }

    /** Returns the callers on this node. Any thread may change the list. */
    public List<ServiceCalls<?>> callers() {
        return keeper.callers();
    }

    /** Makes the next {@link #run} look for checks that are due, even if nothing has changed. */
    public void requestRun() {
        isRunRequested = true;
    }

    /** Applies what has happened since the last call, and starts the checks that are due. */
    public void run(long nowNanos) {
        keeper.lookups().advance(nowNanos);
        boolean hasMemberChanges = (needsFullReload || !pending.isEmpty()) && !isRejoining;
        if (!hasMemberChanges && !isRunRequested) {
            return;
        }
        isRunRequested = false;
        if (hasMemberChanges) {
            applyMembers(nowNanos);
        }
        keeper.advance(nowNanos).forEach(host::start);
        keeper.waitNanos().ifPresent(host::wakeUpIn);
        publish(hasMemberChanges);
    }

    private void applyMembers(long nowNanos) {
        if (needsFullReload) {
            List<Member> all = new ArrayList<>(host.protocolMembers());
            self = all.get(0);
            all.set(0, withRegistered(self));
            keeper.update(all, nowNanos);
        } else {
            Address own = Objects.requireNonNull(self).id().address();
            self = Objects.requireNonNullElse(pending.get(own), self);
            Map<Address, @Nullable Member> changes = new LinkedHashMap<>(pending);
            changes.computeIfPresent(own, (address, it) -> withRegistered(it));
            keeper.apply(changes, nowNanos);
        }
    }

    /**
     * Publishes the catalog and then the member list. This order ensures that a reader who sees a member also finds its
     * instances in the catalog.
     */
    private void publish(boolean hasMemberChanges) {
        CatalogSnapshot before = catalog;
        catalog = keeper.catalog();
        if (hasMemberChanges) {
            if (needsFullReload) {
                members.replaceAll(host.protocolMembers());
            } else {
                members.apply(pending);
            }
            needsFullReload = false;
            pending = new LinkedHashMap<>(); // clear() would not shrink the map
        }
        if (hasMemberChanges || catalog != before) {
            host.published(before, catalog);
        }
    }

    /**
     * Shows this node's own instances in its catalog at once. The member list follows when the rate
     * limit allows the protocol to announce them.
     */
    void setRegistered(List<Instance> instances, long nowNanos) {
        registered = instances;
        if (self != null) {
            keeper.apply(Map.of(self.id().address(), withRegistered(self)), nowNanos);
            isRunRequested = true;
            run(nowNanos);
        }
    }

    private Member withRegistered(Member own) {
        return registered == null
                ? own
                : own.withMetadata(own.metadata().orElseThrow().next(registered));
    }

    public void checked(PortCheckScheduler.Check check, TcpProbe.Result result, long nowNanos) {
        if (keeper.checked(check, result, nowNanos)) {
            isRunRequested = true;
        }
    }

    @Override
    public void memberChanged(@Nullable Member before, @Nullable Member after) {
        if (!needsFullReload) {
            pending.put(Objects.requireNonNullElse(after, before).id().address(), after);
        }
    }

    @Override
    public void generationChanged(NodeId before, NodeId after) {
        needsFullReload = true;
        keeper.checks().abandonRunning();
        isRunRequested = true;
    }

    /**
     * Freezes the members and services that the application sees while {@code isRejoining} is true.
     * The protocol's own member list is incomplete while the node rejoins the cluster.
     */
    @Override
    public void rejoinChanged(boolean isRejoining) {
        this.isRejoining = isRejoining;
        needsFullReload = true;
    }
}
