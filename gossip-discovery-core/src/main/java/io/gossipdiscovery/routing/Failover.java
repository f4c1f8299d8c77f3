package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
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
                .map(it -> Math.max(1, Math.round(100 * it.getValue())) + " % of calls go to " + it.getKey())
                .collect(Collectors.joining(", ", here + " here, but ", ""));
    }
}
