package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.PortStatus;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.routing.Route.Reason;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives each instance of a service its {@link Priority}, based on its state in the {@link Catalog}.
 * The outcomes of actual calls are taken into account separately, by a {@link Caller}.
 *
 * <pre>{@code
 * Router router = Router.create().withFilter(instance -> instance.version().startsWith("2."));
 * Route route = router.route(node.catalog(), "stock");
 * }</pre>
 *
 * <ol>
 *   <li><em>Healthy</em> are the {@code UP} instances of this site.
 *   <li><em>Standby</em> are the {@code UP} instances of the {@linkplain Catalog#remote other
 *       sites}, in the order of those sites.
 *   <li>A <em>last resort</em> is, in this order, an instance that is flapping, suspect, draining,
 *       {@linkplain Catalog#dead dead}, in a disconnected site, or in a site whose weight is 0.
 * </ol>
 *
 * <p>A fault of discovery must not overload the remaining instances. So if the healthy instances
 * are outnumbered by those that are flapping, or that are suspect or dead but still {@linkplain
 * PortStatus#ANSWERING answering}, all of them count as healthy. Envoy calls this the panic
 * threshold.
 *
 * <p>An instance has no priority, and never gets calls, if a filter rejects it, if it has no port,
 * if it is {@linkplain PortStatus#UNREACHABLE unreachable}, or if it is neither {@code UP} nor
 * {@code DRAINING}.
 *
 * <p>Thread-safe, and takes no lock while nothing changes. Each {@code with} method returns a new
 * router. Reuse a router, because it caches its routes.
 *
 * @since 0.1.0
 */
public final class Router {
    /**
     * The number of cache entries allowed beyond those needed for the services in the catalog.
     * Extra entries come from lookups of unknown services and from services that have disappeared.
     * Above this limit, the whole route cache is cleared.
     */
    private static final int MAX_OUTDATED = 64;

    /**
     * The conditions that demote an instance to {@link Priority#LAST_RESORT}, in the order in which
     * such instances get calls.
     */
    private static final List<Reason> LAST_RESORTS =
            List.of(
                    Reason.FLAPPING,
                    Reason.SUSPECT,
                    Reason.DRAINING,
                    Reason.DEAD,
                    Reason.SITE_DISCONNECTED,
                    Reason.SITE_DRAINED);

    private final Predicate<Instance> filter;
    private final boolean needsPort;
    private final boolean failsOver;
    private final Map<String, Cached> cache = new ConcurrentHashMap<>();

    /**
     * A cached route, together with the catalog entries and port check results from which it was
     * computed.
     */
    private record Cached(
            List<CatalogEntry> live,
            List<CatalogEntry> dead,
            List<CatalogEntry> remote,
            Map<Instance, PortStatus> checks,
            Route route) {}

    private Router(Predicate<Instance> filter, boolean needsPort, boolean failsOver) {
        this.filter = filter;
        this.needsPort = needsPort;
        this.failsOver = failsOver;
    }

    /** Creates a router without filters. */
    public static Router create() {
        return new Router(instance -> true, true, true);
    }

    /**
     * Returns a router that also leaves out the instances which this filter rejects.
     *
     * @param filter must depend on the instance only, because its answer is kept until an instance
     *     of the service changes. Runs on the thread of {@link #route}, which passes on its
     *     exceptions
     */
    public Router withFilter(Predicate<Instance> filter) {
        return new Router(this.filter.and(filter), needsPort, failsOver);
    }

    /**
     * Returns a router that also includes instances without a port, which is useful for listing
     * instances rather than calling them.
     */
    @UnstableApi
    public Router withInstancesWithoutPort() {
        return new Router(filter, false, failsOver);
    }

    /**
     * Returns a router that never fails over to other sites (linked clusters), even if the local
     * site has no instance.
     */
    @UnstableApi
    public Router withoutFailover() {
        return new Router(filter, needsPort, false);
    }

    /**
     * Returns the instances of a service that get calls now.
     *
     * @param service the name, in any case. If it is unknown, the route has no instances
     */
    public Route route(Catalog catalog, String service) {
        List<CatalogEntry> live = catalog.all(service);
        List<CatalogEntry> dead = catalog.dead(service);
        List<CatalogEntry> remote = failsOver ? catalog.remote(service) : List.of();
        if (live.isEmpty() && dead.isEmpty() && remote.isEmpty()) {
            return Route.EMPTY;
        }
        String name = service.toLowerCase(Locale.ROOT);
        Map<Instance, PortStatus> checks = catalog.portChecks();
        Cached last = cache.get(name);
        // Compare by identity: the catalog reuses a list until an instance changes.
        if (last != null
                && last.live == live
                && last.dead == dead
                && last.remote == remote
                && last.checks == checks) {
            return last.route;
        }
        Route route = route(live, dead, remote, checks);
        int imported = catalog.sites().stream().mapToInt(it -> it.services().size()).sum();
        if (cache.size() > 2 * catalog.services().size() + imported + MAX_OUTDATED) {
            cache.clear();
        }
        cache.put(name, new Cached(live, dead, remote, checks, route));
        return route;
    }

    private Route route(
            List<CatalogEntry> live,
            List<CatalogEntry> dead,
            List<CatalogEntry> remote,
            Map<Instance, PortStatus> checks) {
        Map<CatalogEntry, Reason> reasons = new LinkedHashMap<>();
        for (List<CatalogEntry> entries : List.of(live, dead, remote)) {
            entries.forEach(entry -> reasons.put(entry, reason(entry, checks)));
        }
        List<CatalogEntry> here = Stream.concat(live.stream(), dead.stream()).toList();
        applyPanicThreshold(here, reasons, checks);
        List<Candidate<CatalogEntry>> candidates = new ArrayList<>();
        for (CatalogEntry entry : here) {
            Reason reason = reasons.get(entry);
            // A dead instance whose port still answers is probably running. Give it the same
            // priority as a suspect instance, so that they share the calls. Do not raise the
            // priority of another site's instances in this way. They all become suspect at once, so
            // the first one to pass its port check would briefly get all calls.
            boolean sharesCalls = entry.site().isEmpty() && isAnswering(entry, reason, checks);
            add(candidates, entry, sharesCalls ? Reason.SUSPECT : reason, "");
        }
        for (CatalogEntry entry : remote) {
            Reason reason = reasons.get(entry);
            if (entry.siteWeight() == 0
                    && (reason == Reason.STANDBY || LAST_RESORTS.contains(reason))) {
                reasons.put(entry, Reason.SITE_DRAINED);
            }
            add(candidates, entry, reasons.get(entry), entry.site().orElseThrow());
        }
        return Route.of(candidates, reasons, remote);
    }

    /**
     * Treats doubtful instances as healthy if they outnumber the healthy ones, which could
     * otherwise be overloaded. An instance is doubtful if it is flapping, or if it is suspect or
     * dead but its port still answers.
     *
     * <p>If there is no healthy instance at all, suspect and dead instances are left as they are,
     * so that calls can fail over to another site.
     */
    private static void applyPanicThreshold(
            List<CatalogEntry> entries,
            Map<CatalogEntry, Reason> reasons,
            Map<Instance, PortStatus> checks) {
        long healthy = entries.stream().filter(it -> reasons.get(it) == Reason.STANDBY).count();
        List<CatalogEntry> reserve = new ArrayList<>();
        for (CatalogEntry entry : entries) {
            Reason reason = reasons.get(entry);
            if (reason == Reason.FLAPPING || healthy > 0 && isAnswering(entry, reason, checks)) {
                reserve.add(entry);
            }
        }
        if (reserve.size() > healthy) {
            reserve.forEach(it -> reasons.put(it, Reason.STANDBY));
        }
    }

    private static boolean isAnswering(
            CatalogEntry entry, @Nullable Reason reason, Map<Instance, PortStatus> checks) {
        return (reason == Reason.SUSPECT
                        || reason == Reason.DEAD
                        || reason == Reason.SITE_DISCONNECTED)
                && entry.isUp()
                && checks.get(entry.instance()) == PortStatus.ANSWERING;
    }

    /**
     * Returns the reason to report if the instance gets no calls, for example that it is draining.
     * For a healthy instance, that is {@link Reason#STANDBY}, because it is left out only when it
     * is not needed.
     */
    private Reason reason(CatalogEntry entry, Map<Instance, PortStatus> checks) {
        if (!filter.test(entry.instance())) {
            return Reason.FILTERED;
        }
        if (!entry.isUp() && !entry.isDraining()) {
            return Reason.NOT_UP;
        }
        if (needsPort && entry.instance().port() == 0) {
            return Reason.NO_PORT;
        }
        if (!checks.isEmpty() && checks.get(entry.instance()) == PortStatus.UNREACHABLE) {
            return Reason.UNREACHABLE;
        }
        if (entry.status() == MemberStatus.DEAD) {
            return Reason.DEAD;
        }
        if (entry.status() == MemberStatus.SUSPECT) {
            return entry.site().isPresent() ? Reason.SITE_DISCONNECTED : Reason.SUSPECT;
        }
        if (entry.isDraining()) {
            return Reason.DRAINING;
        }
        return entry.isFlapping() ? Reason.FLAPPING : Reason.STANDBY;
    }

    private static void add(
            List<Candidate<CatalogEntry>> candidates,
            CatalogEntry entry,
            @Nullable Reason reason,
            String site) {
        Priority priority = site.isEmpty() ? Priority.HEALTHY : Priority.STANDBY;
        // The load balancer needs a value that changes when the instance restarts, so that it can
        // reset the call statistics. Normally, that is the node id. But an instance that is
        // announced by a bridge, for example, can move to another node without restarting. For such
        // an instance, use the version number of its announcement (the claim).
        Object process = entry.hold().<Object>map(CatalogEntry.Hold::claim).orElse(entry.node());
        Candidate<CatalogEntry> candidate =
                Candidate.of(entry, priority).withSite(site).withProcess(process);
        if (!site.isEmpty()) {
            candidate = candidate.withSiteWeight(entry.siteWeight());
        }
        // Rank an instance as dead if it was already draining when its node became suspect, because
        // it has probably stopped.
        boolean hasProbablyEnded = reason == Reason.SUSPECT && entry.isDraining();
        int rank = LAST_RESORTS.indexOf(hasProbablyEnded ? Reason.DEAD : reason);
        if (rank >= 0) {
            candidates.add(candidate.withPriority(Priority.LAST_RESORT, rank));
        } else if (reason == Reason.STANDBY) {
            candidates.add(candidate);
        }
    }
}
