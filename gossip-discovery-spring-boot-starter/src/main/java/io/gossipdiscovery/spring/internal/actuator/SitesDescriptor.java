package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.SiteLink;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.routing.Route.Reason;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The other sites in the response of {@code /actuator/gossip}. It only counts the imports, because
 * there may be thousands.
 *
 * @param home the name of this site
 * @param others in the order of failover
 * @param failovers by service, for those whose calls leave this site now
 */
public record SitesDescriptor(
        String home,
        int homeWeight,
        List<SiteDescriptor> others,
        Map<String, FailoverDescriptor> failovers) {

    /**
     * Returns null if this site has no link node.
     *
     * @param routes gives the route of this application for the name of a service
     */
    public static @Nullable SitesDescriptor of(
            Catalog catalog, List<Member> members, Function<String, Route> routes) {
        if (catalog.home().isEmpty()) {
            return null;
        }
        Map<NodeId, String> names = new HashMap<>();
        members.forEach(it -> names.put(it.id(), it.name()));
        Map<String, FailoverDescriptor> failovers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String service : catalog.services()) {
            FailoverDescriptor.of(routes.apply(service))
                    .ifPresent(it -> failovers.put(service, it));
        }
        return new SitesDescriptor(
                catalog.home().get(),
                catalog.weightOf(catalog.home().get()),
                catalog.sites().stream()
                        .map(it -> SiteDescriptor.of(it, catalog, names, routes))
                        .toList(),
                failovers);
    }

    /**
     * Another site.
     *
     * @param since when the state began, by the clock of a link node; null if none replies
     * @param roundTripMillis null unless the site is linked
     * @param links the link nodes of this site that are set up for it
     * @param problems human-readable descriptions of what is wrong
     */
    public record SiteDescriptor(
            String name,
            SiteLink.State state,
            int weight,
            @Nullable Instant since,
            @Nullable Long roundTripMillis,
            List<LinkDescriptor> links,
            int workingLinks,
            List<ImportDescriptor> imports,
            List<String> problems) {
        static SiteDescriptor of(
                Site site,
                Catalog catalog,
                Map<NodeId, String> names,
                Function<String, Route> routes) {
            return new SiteDescriptor(
                    site.name(),
                    site.state(),
                    catalog.weightOf(site.name()),
                    site.since().orElse(null),
                    site.roundTrip().map(Duration::toMillis).orElse(null),
                    site.links().stream().map(it -> LinkDescriptor.of(it, names)).toList(),
                    site.workingLinks(),
                    site.services().stream()
                            .map(it -> ImportDescriptor.of(it, catalog, routes))
                            .toList(),
                    site.problems());
        }
    }

    /**
     * A link node.
     *
     * @param name the name of the member, or its address
     * @param state what it says about its link; null if it does not reply
     */
    public record LinkDescriptor(String name, SiteLink.@Nullable State state) {
        static LinkDescriptor of(Site.Link link, Map<NodeId, String> names) {
            return new LinkDescriptor(
                    names.getOrDefault(link.node(), link.node().address().toString()),
                    link.isReplying() ? link.report().state() : null);
        }
    }

    /**
     * The imports of one service. An ingress counts as the instances behind it.
     *
     * @param name such as {@code orders--west}
     * @param failover whether they also serve the plain name. Then {@code leftOut} is about the
     *     calls to that name
     * @param leftOut how many of the instances get no calls from this application, by reason
     */
    public record ImportDescriptor(
            String name,
            boolean failover,
            boolean ingress,
            long instances,
            Map<Reason, Long> leftOut) {
        static ImportDescriptor of(String name, Catalog catalog, Function<String, Route> routes) {
            List<CatalogEntry> all = catalog.all(name);
            Instance first = all.get(0).instance();
            boolean failsOver = any(all, Instance.Remote::isFailover);
            Route route = routes.apply(failsOver ? first.service() : name);
            Map<Reason, Long> leftOut = new TreeMap<>();
            Map<CatalogEntry, Reason> reasons = failsOver ? route.remoteLeftOut() : route.leftOut();
            // A route without failover has no reasons for remote instances.
            Reason otherwise = failsOver && route.failover().isEmpty() ? Reason.STANDBY : null;
            for (CatalogEntry entry : all) {
                Optional.ofNullable(reasons.getOrDefault(entry, otherwise))
                        .ifPresent(
                                it -> leftOut.merge(it, (long) entry.instanceCount(), Long::sum));
            }
            return new ImportDescriptor(
                    name, failsOver, any(all, Instance.Remote::isIngress), count(all), leftOut);
        }

        static long count(List<CatalogEntry> imports) {
            return imports.stream().mapToLong(CatalogEntry::instanceCount).sum();
        }

        private static boolean any(List<CatalogEntry> imports, Predicate<Instance.Remote> test) {
            return imports.stream().flatMap(it -> it.instance().remote().stream()).anyMatch(test);
        }
    }

    /**
     * The calls to a service that leave this site.
     *
     * @param text such as "2 of 6 here, 67 % of calls go to west"
     * @param here number of instances of this site that get calls
     * @param shares the part of the calls that each other site gets, up to 1
     * @param lastResort whether even these instances are only a last resort, for example in a
     *     disconnected site
     */
    public record FailoverDescriptor(
            String text, int here, int needed, Map<String, Double> shares, boolean lastResort) {
        /** Returns empty if no call leaves this site. */
        public static Optional<FailoverDescriptor> of(Route route) {
            return route.failover()
                    .map(
                            it ->
                                    new FailoverDescriptor(
                                            it.text(),
                                            it.here(),
                                            it.needed(),
                                            it.shares(),
                                            route.isFallback()));
        }
    }
}
