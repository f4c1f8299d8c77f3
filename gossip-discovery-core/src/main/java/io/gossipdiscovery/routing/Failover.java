package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Describes how the calls to a service are divided between the local site and other sites during a
 * failover. Immutable.
 *
 * <p>If the local site has no instance to call, or if most calls to its instances fail, the calls
 * go to the first other site that has instances. They return gradually.
 *
 * @param here number of instances of this site that get calls
 * @param shares maps the name of each other site to its fraction of all calls, above 0 and up to 1,
 *     in failover order. Not empty
 * @since 0.1.0
 */
@UnstableApi
public record Failover(int here, Map<String, Double> shares) {
    /** Makes an unmodifiable copy of {@code shares}, keeping its order. */
    public Failover {
        shares = Collections.unmodifiableMap(new LinkedHashMap<>(shares));
    }

    /** Returns a human-readable summary, such as "2 here, but 67 % of calls go to west". */
    public String text() {
        if (here == 0) {
            return "none here, all calls go to " + String.join(" and ", shares.keySet());
        }
        return shares.entrySet().stream()
                .map(
                        it ->
                                Math.max(1, Math.round(100 * it.getValue()))
                                        + " % of calls go to "
                                        + it.getKey())
                .collect(Collectors.joining(", ", here + " here, but ", ""));
    }

    /**
     * Selects the instances for a client that ignores priorities and spreads calls evenly over a
     * list. The result contains the highest-priority instances.
     *
     * <p>An operator can lower a site's weight to send it fewer calls, but a plain list cannot
     * express that. Such a site is therefore left out if a site with a higher weight is available.
     */
    static <E> List<E> select(List<E> all, Function<E, Candidate<?>> candidate) {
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
        return levels.isEmpty() ? List.of() : levels.get(0);
    }
}
