package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.SiteLink;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Describes the other sites in the response of {@code /actuator/gossip}. Their instances are
 * counted rather than listed, because there may be thousands.
 *
 * @param home the name of the local site
 * @param others the other sites, in failover order
 * @param failovers the services whose calls currently go to other sites, keyed by service name
 */
public record SitesDescriptor(
        String home, int homeWeight, List<SiteDescriptor> others, Map<String, FailoverDescriptor> failovers) {

    /**
     * Describes the sites in a catalog, or returns null if this cluster has no link to another
     * site.
     *
     * @param selections returns this application's selection for a service name
     */
    public static @Nullable SitesDescriptor of(
            Catalog catalog, List<Member> members, Function<String, Selection> selections) {
        if (catalog.home().isEmpty()) {
            return null;
        }
        Map<NodeId, String> names = new HashMap<>();
        members.forEach(it -> names.put(it.id(), it.name()));
        Map<String, FailoverDescriptor> failovers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String service : catalog.services()) {
            FailoverDescriptor.of(selections.apply(service)).ifPresent(it -> failovers.put(service, it));
        }
        return new SitesDescriptor(
                catalog.home().get(),
                catalog.weightOf(catalog.home().get()),
                catalog.sites().stream()
                        .map(it -> SiteDescriptor.of(it, catalog, names, selections))
                        .toList(),
                failovers);
    }

    /**
     * Describes a remote site and the connection to it.
     *
     * @param since when the connection entered its current state, by the clock of a link node, or
     *     null if no link node replies
     * @param roundTripMillis the round-trip time, or null unless the site is linked
     * @param links the local nodes that are configured to connect to the site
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
                Site site, Catalog catalog, Map<NodeId, String> names, Function<String, Selection> selections) {
            return new SiteDescriptor(
                    site.name(),
                    site.state(),
                    catalog.weightOf(site.name()),
                    site.since().orElse(null),
                    site.roundTrip().map(Duration::toMillis).orElse(null),
                    site.links().stream()
                            .map(it -> LinkDescriptor.of(it, names))
                            .toList(),
                    site.workingLinks(),
                    site.services().stream()
                            .map(it -> ImportDescriptor.of(it, catalog, selections))
                            .toList(),
                    site.problems());
        }
    }

    /**
     * A local node that connects to a remote site.
     *
     * @param name the name of the member, or its address
     * @param state the connection state that the node reports, or null if the node does not reply
     */
    public record LinkDescriptor(String name, SiteLink.@Nullable State state) {
        static LinkDescriptor of(Site.Link link, Map<NodeId, String> names) {
            return new LinkDescriptor(
                    names.getOrDefault(link.node(), link.node().address().toString()),
                    link.isReplying() ? link.report().state() : null);
        }
    }

    /**
     * Summarizes the instances of one service that are imported from another site. If that site
     * exposes the service through a proxy (an ingress), the counts refer to the instances behind
     * the proxy.
     *
     * @param name the site-qualified service name, such as {@code orders--west}
     * @param failover whether calls to the plain name, such as {@code orders}, can fail over to
     *     these instances
     * @param leftOut the number of instances that this application does not call, grouped by
     *     reason. It describes calls to the plain name if {@code failover} is true, and calls to
     *     the site-qualified name otherwise
     */
    public record ImportDescriptor(
            String name, boolean failover, boolean ingress, long instances, Map<InstanceState, Long> leftOut) {
        static ImportDescriptor of(String name, Catalog catalog, Function<String, Selection> selections) {
            List<CatalogEntry> all = catalog.all(name);
            Instance first = all.get(0).instance();
            boolean failsOver = any(all, Instance.Remote::isFailover);
            Selection selection = selections.apply(failsOver ? first.service() : name);
            Map<InstanceState, Long> leftOut = new TreeMap<>();
            Map<CatalogEntry, InstanceState> reasons = failsOver ? selection.remoteLeftOut() : selection.leftOut();
            // Instances that are imported for failover get no calls until the service fails over.
            // The selection gives no reason for leaving them out, so report them as STANDBY.
            InstanceState otherwise = failsOver && selection.failover().isEmpty() ? InstanceState.STANDBY : null;
            for (CatalogEntry entry : all) {
                Optional.ofNullable(reasons.getOrDefault(entry, otherwise))
                        .ifPresent(it -> leftOut.merge(it, (long) entry.instanceCount(), Long::sum));
            }
            return new ImportDescriptor(name, failsOver, any(all, Instance.Remote::isIngress), count(all), leftOut);
        }

        static long count(List<CatalogEntry> imports) {
            return imports.stream().mapToLong(CatalogEntry::instanceCount).sum();
        }

        private static boolean any(List<CatalogEntry> imports, Predicate<Instance.Remote> test) {
            return imports.stream()
                    .flatMap(it -> it.instance().remote().stream())
                    .anyMatch(test);
        }
    }

    /**
     * Describes how many of the calls to a service fail over to other sites.
     *
     * @param text a summary such as "2 here, but 67 % of calls go to west"
     * @param here number of instances of this site that get calls
     * @param shares the fraction of the calls, from 0 to 1, that each other site gets
     * @param lastResort whether the instances that get the calls are only a last resort, for
     *     example because their site is disconnected
     */
    public record FailoverDescriptor(String text, int here, Map<String, Double> shares, boolean lastResort) {
        /**
         * Describes the failover of a selection, or returns empty if all its calls stay in this
         * site.
         */
        public static Optional<FailoverDescriptor> of(Selection selection) {
            return selection
                    .failover()
                    .map(it -> new FailoverDescriptor(it.text(), it.here(), it.shares(), selection.isLastResort()));
        }
    }
}
