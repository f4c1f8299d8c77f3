package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.diagnostics.Diagnostics;
import io.gossipdiscovery.diagnostics.Problem;
import io.gossipdiscovery.internal.balancer.Balancer;
import io.gossipdiscovery.internal.catalog.CatalogSnapshot;
import io.gossipdiscovery.internal.catalog.PortCheckScheduler.NamedBalancer;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.ServiceName;
import io.gossipdiscovery.model.SiteLink;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Computes a node's own list of problems, which its log, its health indicator and its metrics show,
 * see {@link Diagnostics#problems}. The {@link Diagnoser} looks at the whole cluster instead.
 *
 * <p>Restarts and rolling updates pass through states that look like a problem for a moment. So a
 * problem is listed only after it has lasted for 10 seconds, and stays listed until it has been
 * gone for 10 seconds. Failing calls and a blocked transport are listed at once, because finding
 * them already takes longer than that.
 *
 * <p>This class does no I/O, and has no clock or thread. Thread-safe.
 */
public final class ProblemTracker {

    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Map<ProblemKind, String> TRANSPORT_ADVICE =
            Map.of(
                    ProblemKind.UDP_BLOCKED,
                    "Changes spread slowly, and events do not arrive. Open the gossip port for UDP as well as TCP.",
                    ProblemKind.TCP_BLOCKED,
                    "Large events and metadata do not arrive. Check firewalls, proxies and the MTU.");

    private static final Comparator<Problem> WORST_FIRST =
            Comparator.comparing((Problem it) -> !it.affectsCalls())
                    .thenComparing(Problem::kind)
                    .thenComparing(Problem::subject);

    private final List<NamedBalancer> balancers;
    private final Router router = Router.create().inBackground();
    private final Map<Key, Tracked> tracked = new HashMap<>();
    private long updatedNanos;
    private CatalogSnapshot seen = CatalogSnapshot.empty();

    /** The services of {@link #seen} whose calls all go to last resorts. */
    private final Set<String> lastResorts = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private record Key(ProblemKind kind, String subject) {}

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
     * @param balancers a live view of the node's load balancers, each of which is judged separately
     */
    public ProblemTracker(List<NamedBalancer> balancers) {
        this.balancers = balancers;
    }

    /**
     * Returns the cluster's current problems, the most severe first. Unlike {@link #update}, this
     * also reports problems that have only just appeared. It is meant for readers that look only
     * once.
     */
    public static List<Problem> snapshot(Catalog catalog, List<Member> members) {
        ProblemTracker tracker = new ProblemTracker(List.of());
        tracker.findLastResorts(catalog, catalog.services());
        List<Member> shared = members.stream().filter(it -> it.lane().isEmpty()).toList();
        return tracker.find(catalog, shared, 0).stream().sorted(WORST_FIRST).toList();
    }

    /**
     * Re-evaluates the cluster's state and returns the current problems. Those that affect calls
     * come first, and each group is sorted by {@link ProblemKind}. Call this about once a second.
     *
     * @param members at least those that announce problems
     * @param nowNanos the current time on the clock that the registered {@link Balancer}s use
     */
    public synchronized List<Problem> update(
            CatalogSnapshot catalog, Collection<Member> members, long nowNanos) {
        if (catalog != seen) {
            Set<String> changed = catalog.changedSince(seen);
            changed.forEach(lastResorts::remove);
            findLastResorts(catalog, catalog.namesOf(changed));
            seen = catalog;
        }
        long elapsedNanos = nowNanos - updatedNanos;
        updatedNanos = nowNanos;
        Map<Key, Problem> found = new HashMap<>();
        find(catalog, members, nowNanos)
                .forEach(it -> found.putIfAbsent(new Key(it.kind(), it.subject()), it));
        if (found.isEmpty() && tracked.isEmpty()) {
            return List.of();
        }
        tracked.forEach(
                (key, it) ->
                        it.weightNanos += found.containsKey(key) ? elapsedNanos : -elapsedNanos);
        tracked.entrySet()
                .removeIf(it -> it.getValue().weightNanos <= 0 && !found.containsKey(it.getKey()));
        found.forEach(
                (key, problem) -> {
                    Tracked it = tracked.computeIfAbsent(key, any -> new Tracked(problem));
                    it.latest = problem;
                    if (it.weightNanos >= SETTLE_NANOS
                            || key.kind == ProblemKind.CALLS_FAIL
                            || TRANSPORT_ADVICE.containsKey(key.kind)) {
                        it.weightNanos = SETTLE_NANOS;
                        it.isListed = true;
                    }
                });
        return tracked.values().stream()
                .filter(it -> it.isListed)
                .map(it -> it.latest)
                .sorted(WORST_FIRST)
                .toList();
    }

    private void findLastResorts(Catalog catalog, Collection<String> services) {
        services.stream().filter(it -> hasOnlyLastResorts(catalog, it)).forEach(lastResorts::add);
    }

    private List<Problem> find(Catalog catalog, Collection<Member> members, long nowNanos) {
        List<Problem> found = new ArrayList<>();
        Set<String> active = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Set<String> fallenBack = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (NamedBalancer it : balancers) {
            if (it.balancer().recentCalls().areFailing(nowNanos)) {
                found.add(failingCalls(catalog, it.service()));
            }
            if (it.balancer().recentCalls().isInUse(nowNanos)) {
                active.add(it.service());
                if (it.hasFallenBack().getAsBoolean()) {
                    found.add(fallback(catalog, it.service()));
                    fallenBack.add(it.service());
                }
            }
        }
        for (String service : lastResorts) {
            if (!fallenBack.contains(service)) {
                found.add(lastResort(service, active.contains(service)));
            }
        }
        for (Site site : catalog.sites()) {
            impaired(site, catalog, active).ifPresent(found::add);
        }
        for (Member member : members) {
            if (member.status().isLive()) {
                member.problems().forEach(it -> found.add(announced(member, it)));
            }
        }
        return found;
    }

    private Problem failingCalls(Catalog catalog, String service) {
        // Sanitize the name, because a gateway may have taken it from an untrusted request.
        String name = TextSanitizer.of(service);
        return new Problem(
                ProblemKind.CALLS_FAIL,
                name,
                true,
                "Most calls to " + name + " fail.",
                catalog.select(service).entries().isEmpty()
                        ? "This node knows no instance of it that accepts calls."
                        : "They end with a server error, a timeout or a failed connection.");
    }

    /**
     * Returns whether all calls to a service go to instances that may have stopped, because they
     * are suspect, dead or unconfirmed. Returns false for a service in another site, such as {@code
     * orders--west}, because that case is reported as a problem of the site.
     */
    private boolean hasOnlyLastResorts(Catalog catalog, String service) {
        // One healthy instance settles the question. Routing every service after each change
        // would slow down the start of a large cluster.
        if (catalog.all(service).stream()
                .anyMatch(it -> it.state() == InstanceState.UP && it.instance().port() != 0)) {
            return false;
        }
        List<CatalogEntry> called = router.select(catalog, service).entries();
        return !called.isEmpty()
                && called.stream().allMatch(it -> it.state().mayHaveStopped())
                && called.stream()
                        .anyMatch(
                                it ->
                                        it.site().isEmpty()
                                                || ServiceName.parse(service).site().isEmpty());
    }

    private static Problem fallback(Catalog catalog, String service) {
        return new Problem(
                ProblemKind.FALLBACK,
                service,
                true,
                "Calls to " + service + " go to the fallback address.",
                Diagnoser.isHealthy(catalog.all(service))
                        ? "Calls to the instances that gossip knows have failed. Check their logs."
                        : "Gossip has no usable instance of it any more. That is expected if you have switched gossip off in that service. Otherwise, check whether its instances run and can join the cluster.");
    }

    private static Problem lastResort(String service, boolean isCalled) {
        return new Problem(
                ProblemKind.LAST_RESORT,
                service,
                isCalled,
                "No instance of " + service + " is confirmed to be running.",
                "Calls go to the last known ones, as a last resort.");
    }

    /**
     * Returns a problem if the link to another site is down or degraded. The problem is marked as
     * affecting calls if one of the recently called services in {@code active} is routed to that
     * site.
     */
    private Optional<Problem> impaired(Site site, Catalog catalog, Set<String> active) {
        boolean isLinked =
                site.state() == SiteLink.State.LINKED || site.state() == SiteLink.State.EXPORT_ONLY;
        if (isLinked && site.problems().isEmpty()) {
            return Optional.empty();
        }
        boolean isCalled =
                active.stream()
                        .flatMap(service -> catalog.select(service).entries().stream())
                        .anyMatch(it -> it.site().equals(Optional.of(site.name())));
        String state = isLinked ? "not fully usable" : site.state().name().toLowerCase(Locale.ROOT);
        return Optional.of(
                new Problem(
                        ProblemKind.SITE_IMPAIRED,
                        site.name(),
                        isCalled,
                        "Site " + site.name() + " is " + state + ".",
                        site.problems().isEmpty()
                                ? "No link node has had an answer from it."
                                : "Reason: " + String.join("; ", site.problems()) + "."));
    }

    private static Problem announced(Member member, NodeProblem problem) {
        String subject = member.id().address().toString();
        String advice = TRANSPORT_ADVICE.get(problem.kind());
        if (advice != null) {
            // The member that reports this may be healthy. Its text names the affected node.
            return new Problem(problem.kind(), subject, false, problem.detail(), advice);
        }
        String summary =
                switch (problem.kind()) {
                    case BRIDGE_OPEN -> "The bridge %s is open to everybody.";
                    default -> "The node %s has a problem.";
                };
        return new Problem(
                problem.kind(), subject, false, summary.formatted(member.name()), problem.detail());
    }
}
