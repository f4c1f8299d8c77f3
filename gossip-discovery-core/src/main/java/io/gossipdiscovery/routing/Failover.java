package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Describes how the calls to a service are divided between the local site and other sites during a
 * failover. Immutable.
 *
 * <p>If the local site has no instance to call, the calls go to the first other site that has
 * instances. If the local site has fewer instances than the service {@linkplain Site#MIN_INSTANCES
 * needs}, other sites take over the share of the missing ones. For example, if six instances are
 * needed and one is running, five sixths of the calls go to other sites.
 *
 * @param here number of instances of this site that get calls
 * @param needed the minimum number of local instances that the service declares, or 1 by default
 * @param shares maps the name of each other site to its fraction of all calls, above 0 and up to 1,
 *     in failover order. Not empty
 * @since 0.1.0
 */
@UnstableApi
public record Failover(int here, int needed, Map<String, Double> shares) {
    /**
     * Upper bound for the {@link Site#MIN_INSTANCES} metadata value. Higher values are clamped to
     * it.
     */
    private static final int MAX_NEEDED = 1000;

    /** Makes an unmodifiable copy of {@code shares}, keeping its order. */
    public Failover {
        shares = Collections.unmodifiableMap(new LinkedHashMap<>(shares));
    }

    /** Returns a human-readable summary, such as "2 of 6 here, 67 % of calls go to west". */
    public String text() {
        if (here == 0) {
            return "none here, all calls go to " + String.join(" and ", shares.keySet());
        }
        String cause = here < needed ? here + " of " + needed + " here, " : here + " here, but ";
        return shares.entrySet().stream()
                .map(
                        it ->
                                Math.max(1, Math.round(100 * it.getValue()))
                                        + " % of calls go to "
                                        + it.getKey())
                .collect(Collectors.joining(", ", cause, ""));
    }

    /**
     * Returns how many local instances a service needs to handle its calls without failover to
     * another site. This is the highest {@link Site#MIN_INSTANCES} value in the metadata of the
     * local instances, or 1 by default.
     */
    static int needed(List<CatalogEntry> local) {
        return local.stream().mapToInt(Failover::minInstances).max().orElse(1);
    }

    /**
     * Selects the instances for a client that ignores priorities and spreads calls evenly over a
     * list. The result contains the highest-priority instances. If there are too few, standby
     * instances, such as those in other sites, are added.
     *
     * <p>An operator can lower a site's weight to send it fewer calls, but a plain list cannot
     * express that. Such a site is therefore left out if a site with a higher weight is available.
     */
    static <E> List<E> select(
            List<E> all,
            Function<E, Candidate<?>> candidate,
            Function<E, Target> target,
            int needed) {
        int weight =
                all.stream()
                        .map(candidate)
                        .filter(it -> it.priority() != Priority.LAST_RESORT)
                        .mapToInt(Candidate::siteWeight)
                        .max()
                        .orElse(0);
        List<List<E>> levels =
                PriorityLevel.split(
                        all.stream()
                                .filter(it -> candidate.apply(it).siteWeight() >= weight)
                                .toList(),
                        candidate);
        if (levels.isEmpty()) {
            return List.of();
        }
        List<E> called = new ArrayList<>(levels.get(0));
        if (!candidate.apply(called.get(0)).site().isEmpty()) {
            // All calls go to another site, so list each address only once. That site's ingress
            // proxy may appear several times, but the repetition only serves to weight it against
            // local instances, and none of those are called.
            Set<Target> seen = new HashSet<>();
            called.removeIf(it -> !seen.add(target.apply(it)));
            return called;
        }
        levels.stream()
                .skip(1)
                .flatMap(List::stream)
                .filter(it -> candidate.apply(it).priority() == Priority.STANDBY)
                .limit(Math.max(0, needed - called.size()))
                .forEach(called::add);
        return called;
    }

    /**
     * Computes each other site's share of the calls, assuming that they are spread evenly over
     * {@code called}. Returns empty if all those instances are local.
     */
    static Optional<Failover> of(List<Candidate<CatalogEntry>> called, int needed) {
        Map<String, Double> shares = new LinkedHashMap<>();
        called.forEach(it -> shares.merge(it.site(), 1.0, Double::sum));
        int here = shares.getOrDefault("", 0.0).intValue();
        shares.remove("");
        shares.replaceAll((site, count) -> count / called.size());
        return shares.isEmpty()
                ? Optional.empty()
                : Optional.of(new Failover(here, needed, shares));
    }

    /**
     * Returns the instance's {@link Site#MIN_INSTANCES} metadata value, or 1 if the value is
     * missing or invalid.
     */
    private static int minInstances(CatalogEntry entry) {
        String text = entry.instance().metadata().get(Site.MIN_INSTANCES);
        return text != null && text.matches("[1-9][0-9]{0,8}")
                ? Math.min(MAX_NEEDED, Integer.parseInt(text))
                : 1;
    }
}
