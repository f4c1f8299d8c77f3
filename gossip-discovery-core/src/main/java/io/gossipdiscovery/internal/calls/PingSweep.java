package io.gossipdiscovery.internal.calls;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.model.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/**
 * Makes this node ping the node of an instance when a call to that instance has waited for a short time. If the
 * instance is frozen, the ping gets no reply either, so one call reveals the fault. If the instance is only slow, the
 * cost is one ping. Slow calls can cost a node up to 60 pings a second.
 *
 * <p>A sweep reads only the instances for which a call waits. Thread-safe, but only one thread may {@link #run} it.
 */
public final class PingSweep {
    /** How long a call may wait before it causes a ping. */
    private static final long PATIENCE_NANOS = MILLISECONDS.toNanos(40);

    /** The time between two sweeps, each of which starts only a few probes. */
    private static final long PAUSE_NANOS = MILLISECONDS.toNanos(50);

    private final List<ServiceCalls<?>> services;
    private final LongConsumer scheduler;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    private record Due(ServiceCalls<?> calls, CalledInstance record, CatalogEntry entry) {}

    PingSweep(List<ServiceCalls<?>> services, LongConsumer scheduler) {
        this.services = services;
        this.scheduler = scheduler;
    }

    void callStarted() {
        schedule(PATIENCE_NANOS);
    }

    /** Forgets the scheduled sweep, which is lost when the event loop is replaced. */
    public void reset() {
        isScheduled.set(false);
    }

    /**
     * Cancels the scheduled sweep if no call waits any more, which is the usual case. Returns whether it has done so.
     */
    public boolean skip() {
        if (isAnyAwaited()) {
            return false;
        }
        reset();
        if (isAnyAwaited()) { // a call has just begun, and has relied on this sweep
            callStarted();
        }
        return true;
    }

    /**
     * Reads the replies to the earlier probes, and starts those that are due. An instance then needs a new call to cause
     * another probe.
     *
     * @param probe probes some of the given members, and returns those that have to wait for the next sweep
     * @param replyOf tells whether the member of an entry has replied
     */
    public void run(
            Catalog catalog,
            UnaryOperator<Set<Address>> probe,
            Function<CatalogEntry, PingReply> replyOf,
            long nowNanos) {
        // The flag is cleared first, so that a concurrent call is either seen below or schedules its own sweep.
        reset();
        List<Due> due = new ArrayList<>();
        services.forEach(it -> due.addAll(findDue(it, catalog, replyOf, nowNanos)));
        Set<Address> members = new TreeSet<>();
        due.forEach(it -> members.add(it.entry.node().address()));
        Set<Address> waiting = probe.apply(members);
        for (Due it : due) {
            synchronized (it.calls.balancer) {
                if (!waiting.contains(it.entry.node().address()) && it.record.served.unprobedNanos != null) {
                    it.record.served.unprobedNanos = null;
                    it.record.probed = it.entry;
                }
            }
        }
        if (isAnyAwaited()) {
            schedule(PAUSE_NANOS);
        }
    }

    private static List<Due> findDue(
            ServiceCalls<?> calls, Catalog catalog, Function<CatalogEntry, PingReply> replyOf, long nowNanos) {
        List<Due> due = new ArrayList<>();
        Map<Target, CatalogEntry> entries = null;
        synchronized (calls.balancer) {
            for (CalledInstance it : calls.awaited) {
                if (it.probed != null) {
                    PingReply reply = replyOf.apply(it.probed);
                    calls.balancer.setPingOverdue(it.tracked, reply == PingReply.OVERDUE);
                    it.probed = reply == PingReply.RECEIVED ? null : it.probed;
                }
                Long since = it.served.unprobedNanos;
                if (since == null || nowNanos - since < PATIENCE_NANOS) {
                    continue;
                }
                if (it.listed == null) {
                    entries = entries == null ? calls.entriesOf(catalog) : entries;
                    it.listed = entries.get(it.target);
                }
                if (it.listed == null) {
                    it.served.unprobedNanos = null; // it comes from another registry
                } else {
                    due.add(new Due(calls, it, it.listed));
                }
            }
        }
        return due;
    }

    private boolean isAnyAwaited() {
        boolean isAny = false;
        for (ServiceCalls<?> calls : services) {
            synchronized (calls.balancer) {
                calls.awaited.removeIf(it -> it.served.unprobedNanos == null && it.probed == null);
                isAny |= !calls.awaited.isEmpty();
            }
        }
        return isAny;
    }

    private void schedule(long nanos) {
        if (!isScheduled.get() && !isScheduled.getAndSet(true)) {
            scheduler.accept(nanos);
        }
    }
}
