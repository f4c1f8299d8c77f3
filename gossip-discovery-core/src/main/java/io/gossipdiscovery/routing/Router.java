package io.gossipdiscovery.routing;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.routing.Route.Reason;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which instances of a service get calls.
 *
 * <pre>{@code
 * Router router = Router.create().withFilter(instance -> instance.version().startsWith("2."));
 * Route route = router.route(node.catalog(), "stock", System.nanoTime());
 * }</pre>
 *
 * <p>An instance gets no calls if a filter rejects it, if it has no port, or if it is neither
 * {@code UP} nor {@code DRAINING}. Of the others, the first group that is not empty gets the calls:
 *
 * <ol>
 *   <li>{@code UP} instances
 *   <li>{@code UP} instances of another site, if calls to that site have just failed
 *   <li>{@code UP} instances on suspect nodes
 *   <li>{@code DRAINING} instances, first those on nodes that reply
 *   <li>instances to which a call has just failed
 *   <li>{@linkplain Catalog#lost lost} instances, unless they are ejected or have refused
 *   <li>instances of a silent site
 *   <li>ejected instances
 * </ol>
 *
 * <p>An instance in the first group has a <em>penalty</em> if its node is flapping, or if it is
 * ejected but connects again. Such instances are left out, unless they are more than half of the
 * group in their site.
 *
 * <p>If the group has {@linkplain Catalog#remote remote} instances, {@link FailOver} says which of
 * them get calls.
 *
 * <p>Thread-safe, and takes no lock while nothing changes. Each {@code with} method returns a new
 * router. Keep it, because it remembers its routes.
 */
public final class Router {
    /** The cache is cleared once it holds this many routes more than there are names. */
    private static final int MAX_OUTDATED = 64;

    /**
     * After this many ejections in a site, with no answer from there between them, all are avoided.
     */
    private static final int UNREACHABLE_AFTER = 3;

    private final Predicate<Instance> filter;
    private final CallHistory history;
    private final boolean needsPort;
    private final boolean failsOver;
    private final Map<String, Cached> cache = new ConcurrentHashMap<>();

    private Router(
            Predicate<Instance> filter, CallHistory history, boolean needsPort, boolean failsOver) {
        this.filter = filter;
        this.history = history;
        this.needsPort = needsPort;
        this.failsOver = failsOver;
    }

    /** Creates a router without filters, which knows nothing about earlier calls. */
    public static Router create() {
        return new Router(instance -> true, new CallHistory(Duration.ZERO), true, true);
    }

    /**
     * Returns a router that also leaves out the instances which this filter rejects.
     *
     * @param filter must depend on the instance only, because its answer is kept until an instance
     *     of the service changes. Runs on the thread of {@link #route}, which passes on its
     *     exceptions
     */
    public Router withFilter(Predicate<Instance> filter) {
        return new Router(this.filter.and(filter), history, needsPort, failsOver);
    }

    /** Returns a router that avoids the instances to which the caller could not connect. */
    public Router withCallHistory(CallHistory history) {
        return new Router(filter, history, needsPort, failsOver);
    }

    /** Returns a router that keeps instances without a port, for lists that nobody calls. */
    public Router withInstancesWithoutPort() {
        return new Router(filter, history, false, failsOver);
    }

    /** Returns a router that does not replace missing instances by those of other sites. */
    public Router withoutFailOver() {
        return new Router(filter, history, needsPort, false);
    }

    /**
     * Returns the instances of a service that get calls now.
     *
     * @param service the name, in any case. If it is unknown, the route has no instances
     * @param nowNanos the time on the clock that the {@link CallHistory} gets, such as {@link
     *     System#nanoTime}. Without a call history, it does not matter
     */
    public Route route(Catalog catalog, String service, long nowNanos) {
        List<CatalogEntry> live = catalog.all(service);
        List<CatalogEntry> lost = catalog.lost(service);
        List<CatalogEntry> remote = failsOver ? catalog.remote(service) : List.of();
        if (live.isEmpty() && lost.isEmpty() && remote.isEmpty()) {
            return Route.EMPTY;
        }
        String name = service.toLowerCase(Locale.ROOT);
        long version = history.version(); // read first, so that a later change is noticed
        Cached last = cache.get(name);
        // Compare by identity: the catalog reuses a list until an instance changes.
        if (last != null && (last.live != live || last.lost != lost || last.remote != remote)) {
            last = null;
        }
        if (last != null && last.isValid(version, nowNanos)) {
            return last.route;
        }
        Map<CatalogEntry, Group> groups = new LinkedHashMap<>();
        long validNanos = Long.MAX_VALUE;
        for (List<CatalogEntry> entries : List.of(live, lost, remote)) {
            for (CatalogEntry entry : entries) {
                CallHistory.State calls = history.stateOf(entry);
                groups.put(
                        entry,
                        isAccepted(entry, last) ? group(entry, calls, nowNanos) : Group.FILTERED);
                if (calls.isEjected(nowNanos)) {
                    validNanos = Math.min(validNanos, calls.remainingNanos(nowNanos));
                }
            }
        }
        avoidSites(groups, remote);
        Route route = decide(groups, remote.isEmpty() ? 1 : FailOver.needed(live), remote);
        int imported = catalog.sites().stream().mapToInt(it -> it.services().size()).sum();
        if (cache.size() > 2 * catalog.services().size() + imported + MAX_OUTDATED) {
            cache.clear();
        }
        cache.put(name, new Cached(live, lost, remote, version, nowNanos, validNanos, route));
        return route;
    }

    /**
     * Ranks a site down if this caller may be cut off from it. Right after a failed call to one, it
     * ranks all sites down if a local instance is healthy, so that a second attempt stays here.
     */
    private void avoidSites(Map<CatalogEntry, Group> groups, List<CatalogEntry> remote) {
        if (remote.isEmpty()) {
            return;
        }
        boolean staysHere =
                remote.stream().anyMatch(this::isAvoided)
                        && groups.keySet().stream()
                                .anyMatch(
                                        it ->
                                                it.site().isEmpty()
                                                        && groups.get(it) == Group.HEALTHY);
        for (List<CatalogEntry> site :
                remote.stream().collect(Collectors.groupingBy(CatalogEntry::site)).values()) {
            if (staysHere
                    || site.stream().anyMatch(this::isAvoided)
                    || isUnreachable(site, groups)) {
                site.forEach(it -> groups.replace(it, Group.HEALTHY, Group.CALL_TO_SITE_FAILED));
            }
        }
    }

    private boolean isAvoided(CatalogEntry entry) {
        return history.stateOf(entry).isAvoided();
    }

    private boolean isUnreachable(List<CatalogEntry> site, Map<CatalogEntry, Group> groups) {
        List<Long> ejectedNanos =
                site.stream()
                        .filter(it -> groups.get(it) == Group.EJECTED)
                        .flatMap(it -> Stream.ofNullable(history.stateOf(it).streak()))
                        .map(Streak::sinceNanos)
                        .sorted((one, other) -> Long.signum(other - one))
                        .toList();
        if (ejectedNanos.size() < UNREACHABLE_AFTER) {
            return false;
        }
        long since = ejectedNanos.get(UNREACHABLE_AFTER - 1);
        return site.stream()
                .noneMatch(
                        it ->
                                history.stateOf(it).connectsAgain()
                                        || history.hasAnsweredSince(
                                                CallHistory.Target.of(it.instance()), since));
    }

    private boolean isAccepted(CatalogEntry entry, @Nullable Cached last) {
        return last == null
                ? filter.test(entry.instance())
                : last.route.leftOut().get(entry) != Reason.FILTERED
                        && last.route.remoteLeftOut().get(entry) != Reason.FILTERED;
    }

    private Group group(CatalogEntry entry, CallHistory.State calls, long nowNanos) {
        if (!entry.isUp() && !entry.isDraining()) {
            return Group.NOT_UP;
        }
        if (needsPort && entry.instance().port() == 0) {
            return Group.NO_PORT;
        }
        boolean isFailing = calls.isEjected(nowNanos) && !calls.connectsAgain();
        if (entry.status() == MemberStatus.DEAD) {
            if (calls.hasRefused()) {
                return Group.LOST_AND_REFUSED;
            }
            if (isFailing) {
                return Group.LOST_AND_EJECTED;
            }
            return calls.isAvoided() ? Group.LOST_AND_CALL_FAILED : Group.LOST;
        }
        if (isFailing) {
            return Group.EJECTED;
        }
        if (calls.isAvoided()) {
            return Group.CALL_FAILED;
        }
        if (entry.status() == MemberStatus.SUSPECT && entry.site().isPresent()) {
            return Group.SITE_SILENT;
        }
        if (entry.status() == MemberStatus.SUSPECT) {
            return entry.isUp() ? Group.SUSPECT : Group.DRAINING_AND_SUSPECT;
        }
        if (entry.isDraining()) {
            return Group.DRAINING;
        }
        if (calls.isEjected(nowNanos) && entry.site().isEmpty()) {
            return Group.CONNECTS_AGAIN;
        }
        return entry.isFlapping() ? Group.FLAPPING : Group.HEALTHY;
    }

    private static Route decide(
            Map<CatalogEntry, Group> groups, int needed, List<CatalogEntry> remote) {
        limitPenalties(groups);
        Group best =
                groups.values().stream()
                        .filter(Group::mayBeCalled)
                        .min(Comparator.naturalOrder())
                        .orElse(Group.HEALTHY);
        List<CatalogEntry> called =
                FailOver.select(
                        groups.keySet().stream().filter(it -> groups.get(it) == best).toList(),
                        needed);
        called.forEach(groups::remove);
        Map<CatalogEntry, Reason> leftOut = new LinkedHashMap<>();
        groups.forEach((entry, group) -> leftOut.put(entry, group.reason));
        Map<CatalogEntry, Reason> remoteLeftOut = new LinkedHashMap<>();
        for (CatalogEntry entry : remote) {
            Reason reason = leftOut.remove(entry);
            if (reason != null) {
                remoteLeftOut.put(entry, reason);
            }
        }
        return new Route(
                called,
                leftOut,
                remoteLeftOut,
                best != Group.HEALTHY,
                remote.isEmpty() ? Optional.empty() : FailOver.of(called, needed),
                called.size() < needed);
    }

    /** Drops the penalties in each site in which more instances have one than not. */
    private static void limitPenalties(Map<CatalogEntry, Group> groups) {
        Map<Optional<String>, Integer> excess = new HashMap<>();
        groups.forEach(
                (entry, group) -> {
                    if (group.isPenalty() || group == Group.HEALTHY) {
                        excess.merge(entry.site(), group.isPenalty() ? 1 : -1, Integer::sum);
                    }
                });
        groups.replaceAll(
                (entry, group) ->
                        group.isPenalty() && excess.getOrDefault(entry.site(), 0) > 0
                                ? Group.HEALTHY
                                : group);
    }

    /** The groups of instances, best first. Those after {@link #EJECTED} never get a call. */
    private enum Group {
        HEALTHY(Reason.STANDBY),
        FLAPPING(Reason.FLAPPING),
        CONNECTS_AGAIN(Reason.EJECTED),
        CALL_TO_SITE_FAILED(Reason.STANDBY),
        SUSPECT(Reason.SUSPECT),
        DRAINING(Reason.DRAINING),
        DRAINING_AND_SUSPECT(Reason.SUSPECT),
        CALL_FAILED(Reason.CALL_FAILED),
        LOST(Reason.LOST),
        SITE_SILENT(Reason.SITE_SILENT),
        LOST_AND_CALL_FAILED(Reason.CALL_FAILED),
        EJECTED(Reason.EJECTED),
        LOST_AND_EJECTED(Reason.EJECTED),
        LOST_AND_REFUSED(Reason.LOST),
        NO_PORT(Reason.NO_PORT),
        NOT_UP(Reason.NOT_UP),
        FILTERED(Reason.FILTERED);

        /** Why an instance of this group gets no calls, if it gets none. */
        final Reason reason;

        Group(Reason reason) {
            this.reason = reason;
        }

        boolean isPenalty() {
            return this == FLAPPING || this == CONNECTS_AGAIN;
        }

        boolean mayBeCalled() {
            return compareTo(EJECTED) <= 0;
        }
    }

    /**
     * A route, and what it was made from.
     *
     * @param validNanos time until the first ejection ends
     */
    private record Cached(
            List<CatalogEntry> live,
            List<CatalogEntry> lost,
            List<CatalogEntry> remote,
            long historyVersion,
            long sinceNanos,
            long validNanos,
            Route route) {

        boolean isValid(long version, long nowNanos) {
            return version == historyVersion && nowNanos - sinceNanos < validNanos;
        }
    }
}
