package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.balancer.RecentCalls;
import io.gossipdiscovery.internal.balancer.RecentCalls.Summary;
import io.gossipdiscovery.internal.balancer.Streak;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler.NamedBalancer;
import io.gossipdiscovery.internal.report.CallReport.Callee;
import io.gossipdiscovery.internal.report.CallReport.Fault;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Creates the {@link CallReport} of this node from its load balancers. It has no clock, and waits
 * for no call, so the event loop may use it. Thread-safe.
 */
public final class OutgoingCalls {

    private static final Comparator<Callee> MOST_IMPORTANT_FIRST =
            Comparator.comparing((Callee it) -> !it.streak().isFailing())
                    .thenComparingLong(it -> it.calls().idleMillis());

    private final List<NamedBalancer> balancers;

    /**
     * A gRPC channel drops its balancers when it is idle, but its last call must stay known. Beyond
     * {@link CallReport#MAX_SERVICES}, the oldest is dropped.
     */
    private final Map<String, RecentCalls> closed = new ConcurrentHashMap<>();

    private final Set<String> unreachableFallbacks = ConcurrentHashMap.newKeySet();

    private volatile String application = "";
    private volatile Supplier<Map<String, RecentCalls>> lanes = Map::of;

    /** Creates an instance that reads a live view of the node's load balancers. */
    public OutgoingCalls(List<NamedBalancer> balancers) {
        this.balancers = balancers;
    }

    /** Names the application, for the case that it registers no service. */
    public void setApplication(String name) {
        application = CallReport.isName(name) ? name : "";
    }

    /**
     * Sets the source of the calls to lanes, by names such as {@code orders@pr-42}. A node in a
     * lane also reports its marked calls to shared services in this way. It must not block.
     */
    public void setLanes(Supplier<Map<String, RecentCalls>> lanes) {
        this.lanes = lanes;
    }

    public void setFallbackUnreachable(String service, boolean isUnreachable) {
        if (isUnreachable) {
            unreachableFallbacks.add(service);
        } else {
            unreachableFallbacks.remove(service);
        }
    }

    /** Keeps the calls of a load balancer that the node no longer has. */
    public synchronized void keep(NamedBalancer gone, long nowNanos) {
        RecentCalls calls = gone.balancer().recentCalls();
        if (idleMillis(calls, nowNanos) < idleMillis(closed.get(gone.service()), nowNanos)) {
            closed.put(gone.service(), calls);
        }
        if (closed.size() > CallReport.MAX_SERVICES) {
            closed.values()
                    .remove(
                            Collections.max(
                                    closed.values(),
                                    Comparator.comparingLong(it -> idleMillis(it, nowNanos))));
        }
    }

    private static long idleMillis(@Nullable RecentCalls calls, long nowNanos) {
        return calls == null
                ? Long.MAX_VALUE
                : calls.summary(nowNanos).map(Summary::idleMillis).orElse(Long.MAX_VALUE);
    }

    public CallReport report(long nowNanos) {
        List<Callee> all = new ArrayList<>();
        for (NamedBalancer it : balancers) {
            it.balancer()
                    .recentCalls()
                    .summary(nowNanos)
                    .ifPresent(calls -> all.add(describe(it, calls, nowNanos)));
        }
        for (Map<String, RecentCalls> others : List.of(closed, lanes.get())) {
            others.forEach(
                    (service, it) ->
                            it.summary(nowNanos)
                                    .map(calls -> new Callee(service, calls))
                                    .ifPresent(all::add));
        }
        Map<String, Callee> byService = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        // A gateway may take a name from an untrusted request.
        all.stream()
                .filter(it -> !it.service().isEmpty() && CallReport.isName(it.service()))
                .forEach(it -> byService.merge(it.service(), it, Callee::plus));
        return withinLimits(byService.values().stream().sorted(MOST_IMPORTANT_FIRST).toList());
    }

    private Callee describe(NamedBalancer named, Summary calls, long nowNanos) {
        Balancer<?> balancer = named.balancer();
        Streak streak = balancer.recentCalls().streak(nowNanos);
        boolean lacksFallback = unreachableFallbacks.contains(named.service());
        // A balancer learns only from calls, so an idle one may not know that a fault has ended.
        if (!streak.isFailing() && !balancer.recentCalls().isInUse(nowNanos)) {
            return new Callee(named.service(), calls, streak, "", List.of(), lacksFallback);
        }
        String detour =
                named.hasFallenBack().getAsBoolean() ? Callee.FALLBACK : balancer.failoverSite();
        return new Callee(
                named.service(),
                calls,
                streak,
                detour,
                faults(balancer, streak.isFailing()),
                lacksFallback);
    }

    private static List<Fault> faults(Balancer<?> balancer, boolean isFailing) {
        return balancer.faults(isFailing).entrySet().stream()
                .map(it -> new Fault(it.getKey().host(), it.getKey().port(), it.getValue()))
                .filter(it -> CallReport.isName(it.host()))
                .sorted(Comparator.comparing(Fault::host).thenComparingInt(Fault::port))
                .toList();
    }

    private CallReport withinLimits(List<Callee> all) {
        List<Callee> kept = new ArrayList<>();
        int room = CallReport.MAX_FAULTS;
        for (Callee it : all.subList(0, Math.min(all.size(), CallReport.MAX_SERVICES))) {
            List<Fault> faults = it.faults().stream().limit(room).toList();
            room -= faults.size();
            kept.add(
                    new Callee(
                            it.service(),
                            it.calls(),
                            it.streak(),
                            it.detour(),
                            faults,
                            it.isFallbackUnreachable()));
        }
        return new CallReport(application, kept, !kept.equals(all));
    }
}
