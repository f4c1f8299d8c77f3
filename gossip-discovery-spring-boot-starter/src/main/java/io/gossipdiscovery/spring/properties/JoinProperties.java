package io.gossipdiscovery.spring.properties;

import io.gossipdiscovery.annotation.UnstableApi;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How long the application waits for other nodes at startup.
 *
 * @param required Whether the application fails to start if it has not joined its cluster within
 *     'join.timeout'.
 * @param timeout Maximum time for which a job, or an application that may be the first of its cluster, waits for a seed, counted from the start of the node. Default is 30s beyond
 *     loopback, or if 'join.required' is true. Other applications wait for 15 minutes, or for this time if it is longer. If you set it, a lookup waits as long too. With 0s,
 *     readiness waits only for 'join.ready-seeds'.
 * @param readySeeds Seeds that name only the nodes which the platform lists as ready, such as a
 *     second headless Service. If there are such nodes, this application is not ready before it has
 *     joined one of them. With a fallback, those whose gossip port is closed do not count.
 * @param startAlone Whether an application that is not one of its own seeds may be the first of its cluster, and so becomes ready after 'join.timeout' although no seed answers. Callers then cannot find it.
 * @since 0.1.0
 */
@UnstableApi
public record JoinProperties(
        @DefaultValue("false") boolean required,
        @Nullable Duration timeout,
        @DefaultValue List<String> readySeeds,
        @DefaultValue("false") boolean startAlone) {

    /** How long readiness waits for a seed by default, beyond loopback or if the join is required. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** Returns {@code join.timeout}. If unset, returns 30 s if joining is required, else zero. */
    public Duration waitingTime() {
        if (timeout != null) {
            return timeout;
        }
        return required ? DEFAULT_TIMEOUT : Duration.ZERO;
    }
}
