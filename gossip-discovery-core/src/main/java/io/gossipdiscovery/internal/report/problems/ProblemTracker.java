package io.gossipdiscovery.internal.report.problems;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.diagnostics.Diagnostics;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.ProblemKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Computes a node's own list of problems, which its log, its health indicator and its metrics show,
 * see {@link Diagnostics#problems}. The diagnosis looks at the whole cluster instead.
 *
 * <p>Restarts and rolling updates pass through states that look like a problem for a moment. So a
 * problem is listed only after it has lasted for 10 seconds, and stays listed until it has been
 * gone for 10 seconds. A blocked transport or link is listed at once, because finding it already takes
 * longer than that.
 *
 * <p>This class does no I/O, and has no clock or thread. Thread-safe.
 */
public final class ProblemTracker {

    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** How often the calls are judged, which reads the whole window of each service. */
    private static final long JUDGING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Set<ProblemKind> SLOWLY_FOUND =
            Set.of(ProblemKind.UDP_BLOCKED, ProblemKind.TCP_BLOCKED, ProblemKind.INSTANCE_UNREACHABLE);

    private final List<ServiceCalls<?>> callers;
    private final Map<Key, Tracked> tracked = new HashMap<>();
    private List<Problem> ofCalls = List.of();
    private long updatedNanos;
    private CatalogSnapshot seen = CatalogSnapshot.empty();

    /** The services of {@link #seen} whose calls all go to last resorts. */
    private final Set<String> lastResorts = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private record Key(ProblemKind kind, String subject, List<String> services) {}

    /** A recently detected problem, and whether it has lasted long enough to be reported. */
    private static final class Tracked {
        Problem latest;
        boolean isListed;

        /**
         * A debounce counter that grows with the time for which the problem is present, and shrinks
         * with the time for which it is absent. The problem is reported once this reaches {@link
         * #SETTLE_NANOS}, and dropped when it falls to zero.
         */
        long weightNanos;

        Tracked(Problem first) {
            latest = first;
        }
    }

    /**
     * Creates a tracker that knows no problem yet.
     *
     * @param callers a live view of the node's callers
     */
    public ProblemTracker(List<ServiceCalls<?>> callers) {
        this.callers = callers;
    }

    /**
     * Re-evaluates the cluster's state and returns the current problems. Those that affect calls
     * come first, and each group is sorted by {@link ProblemKind}. Call this about once a second.
     *
     * @param members at least those that announce problems
     * @param nowNanos the current time on the clock that the callers use
     */
    public synchronized List<Problem> update(CatalogSnapshot catalog, Collection<Member> members, long nowNanos) {
        if (catalog != seen) {
            Set<String> changed = catalog.changedSince(seen);
            changed.forEach(lastResorts::remove);
            catalog.namesOf(changed).stream()
                    .filter(it -> CatalogProblems.hasOnlyLastResorts(catalog, it))
                    .forEach(lastResorts::add);
            seen = catalog;
        }
        if (nowNanos / JUDGING_NANOS != updatedNanos / JUDGING_NANOS) {
            ofCalls = callers.stream()
                    .flatMap(it -> it.findings().problems(nowNanos).stream())
                    .toList();
        }
        long elapsedNanos = nowNanos - updatedNanos;
        updatedNanos = nowNanos;
        Map<Key, Problem> found = new HashMap<>();
        find(catalog, members, nowNanos)
                .forEach(it -> found.putIfAbsent(new Key(it.kind(), it.subject(), it.services()), it));
        if (found.isEmpty() && tracked.isEmpty()) {
            return List.of();
        }
        tracked.forEach((key, it) -> it.weightNanos += found.containsKey(key) ? elapsedNanos : -elapsedNanos);
        tracked.entrySet().removeIf(it -> it.getValue().weightNanos <= 0 && !found.containsKey(it.getKey()));
        found.forEach((key, problem) -> {
            Tracked it = tracked.computeIfAbsent(key, any -> new Tracked(problem));
            it.latest = problem;
            if (it.weightNanos >= SETTLE_NANOS || SLOWLY_FOUND.contains(key.kind)) {
                it.weightNanos = SETTLE_NANOS;
                it.isListed = true;
            }
        });
        return tracked.values().stream()
                .filter(it -> it.isListed)
                .map(it -> it.latest)
                .sorted(CatalogProblems.WORST_FIRST)
                .toList();
    }

    private List<Problem> find(Catalog catalog, Collection<Member> members, long nowNanos) {
        List<Problem> found = new ArrayList<>(ofCalls);
        Set<String> active = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Set<String> fallenBack = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (ServiceCalls<?> it : callers) {
            if (it.isActive(nowNanos)) {
                active.add(it.service());
                // A detour around healthy instances follows errors, which are judged above.
                if (it.findings().hasFallenBack() && !Router.isHealthy(catalog.all(it.service()))) {
                    found.add(fallback(it.service()));
                    fallenBack.add(it.service());
                }
            }
        }
        List<String> withoutFallback =
                lastResorts.stream().filter(it -> !fallenBack.contains(it)).toList();
        found.addAll(CatalogProblems.of(catalog, members, withoutFallback, active));
        return found;
    }

    private static Problem fallback(String service) {
        return new Problem(
                ProblemKind.FALLBACK,
                service,
                true,
                "Calls to " + service + " go to the fallback address.",
                "Gossip has no usable instance of it any more. That is expected if you have switched gossip off in that service. Otherwise, check whether its instances run and can join the cluster.");
    }
}
