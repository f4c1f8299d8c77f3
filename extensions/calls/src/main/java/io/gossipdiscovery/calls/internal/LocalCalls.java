package io.gossipdiscovery.calls.internal;

import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import io.gossipdiscovery.calls.internal.metrics.CallReport;
import io.gossipdiscovery.calls.internal.metrics.CallReport.Callee;
import io.gossipdiscovery.calls.internal.metrics.CallReport.Fault;
import io.gossipdiscovery.calls.internal.metrics.ServedRequests;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.Codec;
import java.nio.BufferOverflowException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Creates the {@link CallReport} of this node from its callers and its served requests. It
 * has no clock, and waits for no call, so the event loop may use it. Thread-safe.
 */
public final class LocalCalls {

    private static final Comparator<Callee> MOST_IMPORTANT_FIRST =
            Comparator.comparing((Callee it) -> !it.hasRecentErrors()).thenComparingLong(Callee::idleMillis);

    private final List<ServiceCalls<?>> callers;
    private final ServedRequests served = new ServedRequests();

    /**
     * A gRPC channel drops its balancers when it is idle, but its last call must stay known. Beyond
     * {@link CallReport#MAX_SERVICES}, the oldest is dropped.
     */
    private final Map<String, CallWindow> closed = new ConcurrentHashMap<>();

    private final Set<String> unreachableFallbacks = ConcurrentHashMap.newKeySet();

    private volatile String application = "";

    /** Creates an instance that reads a live view of the node's callers. */
    public LocalCalls(List<ServiceCalls<?>> callers) {
        this.callers = callers;
    }

    public ServedRequests served() {
        return served;
    }

    /** Names the application, for the case that it registers no service. */
    public void setApplication(String name) {
        application = CallReport.isName(name) ? name : "";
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
        Comparator<CallWindow> byIdleTime = Comparator.comparingLong(it -> it.idleMillis(nowNanos));
        closed.merge(gone.service(), gone.window(), BinaryOperator.minBy(byIdleTime));
        if (closed.size() > CallReport.MAX_SERVICES) {
            closed.values().remove(Collections.max(closed.values(), byIdleTime));
        }
    }

    /** Returns the encoded report, with as many services as fit into a response. */
    public byte[] answer(int phase, long nowNanos) {
        CallReport report = report(phase, nowNanos);
        while (true) {
            try {
                return Codec.toBytes(Limits.PAYLOAD_BYTES, report::readOrWrite);
            } catch (BufferOverflowException e) {
                report = report.truncatedTo(report.services().size() - 1);
            }
        }
    }

    private CallReport report(int phase, long nowNanos) {
        BiFunction<String, CallWindow, Callee> counted = (service, it) ->
                new Callee(service, it.series(phase, nowNanos), it.idleMillis(nowNanos), it.latestError());
        List<Callee> all = new ArrayList<>();
        for (NamedBalancer it : NamedBalancer.among(callers)) {
            all.add(withRouting(counted.apply(it.service(), it.window()), it, nowNanos));
        }
        closed.forEach((service, it) -> all.add(counted.apply(service, it)));
        all.removeIf(it -> it.idleMillis() == Long.MAX_VALUE);
        Map<String, Callee> byService = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.stream()
                .filter(it -> isReportable(it.service()))
                .forEach(it -> byService.merge(it.service(), it, Callee::plus));
        List<Callee> sorted =
                byService.values().stream().sorted(MOST_IMPORTANT_FIRST).toList();
        List<Callee> kept = withinLimits(sorted);
        List<String> uncounted = uncounted(nowNanos);
        return new CallReport(
                application,
                kept,
                served.window().series(phase, nowNanos),
                served.failures(nowNanos),
                !kept.equals(sorted) || uncounted.size() > CallReport.MAX_SERVICES,
                uncounted.stream().limit(CallReport.MAX_SERVICES).toList());
    }

    /** Returns the services of the callers that count nothing, the recently called ones first. */
    private List<String> uncounted(long nowNanos) {
        List<String> active = new ArrayList<>();
        List<String> idle = new ArrayList<>();
        for (ServiceCalls<?> it : callers) {
            if (!(it.findings() instanceof NamedBalancer) && isReportable(it.service())) {
                (it.isActive(nowNanos) ? active : idle).add(it.service());
            }
        }
        return Stream.concat(active.stream(), idle.stream()).distinct().toList();
    }

    /** A gateway may take the name of a service from an untrusted request. */
    private static boolean isReportable(String service) {
        return !service.isEmpty() && CallReport.isName(service);
    }

    private Callee withRouting(Callee calls, NamedBalancer named, long nowNanos) {

        boolean lacksFallback = unreachableFallbacks.contains(named.service());
        // A balancer learns only from calls, so an idle one may not know that a fault has ended.
        if (!named.window().isInUse(nowNanos)) {
            return calls.withRouting(false, List.of(), lacksFallback);
        }
        return calls.withRouting(
                named.hasFallenBack(), faults(named.priorities().engine()), lacksFallback);
    }

    private static List<Fault> faults(ServiceCalls<?> balancer) {
        return balancer.faults().entrySet().stream()
                .map(it -> new Fault(it.getKey().host(), it.getKey().port(), it.getValue()))
                .filter(it -> CallReport.isName(it.host()))
                .sorted(Comparator.comparing(Fault::host).thenComparingInt(Fault::port))
                .toList();
    }

    private static List<Callee> withinLimits(List<Callee> all) {
        List<Callee> kept = new ArrayList<>();
        int room = CallReport.MAX_FAULTS;
        for (Callee it : all.subList(0, Math.min(all.size(), CallReport.MAX_SERVICES))) {
            List<Fault> faults = it.faults().stream().limit(room).toList();
            room -= faults.size();
            kept.add(it.withRouting(it.hasFallenBack(), faults, it.isFallbackUnreachable()));
        }
        return kept;
    }
}
