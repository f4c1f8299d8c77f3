package io.gossipdiscovery.spring.properties;

import io.gossipdiscovery.annotation.UnstableApi;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How long the application waits for other nodes at startup.
 *
 * @param required Whether the application fails to start if it finds no other node within
 *     'join.timeout'.
 * @param timeout Maximum time that the application waits at startup for another node, before it
 *     reports readiness or answers a lookup. It counts from the start of the node. By default, it
 *     is 30s if 'join.required' is true. Otherwise, lookups wait for up to 2s, or 5s once a peer has
 *     answered. Beyond loopback, readiness then waits for up to 30s while a seed is unknown, silent
 *     or rejects this node, and without a limit while its peers cannot reach this node.
 * @param readySeeds Seeds that name only the nodes which the platform lists as ready, such as a
 *     second headless Service. If there are such nodes, this application is not ready before it has
 *     joined one of them. With a fallback, those whose gossip port is closed do not count.
 * @since 0.1.0
 */
@UnstableApi
public record JoinProperties(
        @DefaultValue("false") boolean required,
        @Nullable Duration timeout,
        @DefaultValue List<String> readySeeds) {

    private static final Duration REQUIRED_TIMEOUT = Duration.ofSeconds(30);

    /** Returns {@code join.timeout}. If unset, returns 30 s if joining is required, else zero. */
    public Duration waitingTime() {
        if (timeout != null) {
            return timeout;
        }
        return required ? REQUIRED_TIMEOUT : Duration.ZERO;
    }
}
