package io.gossipdiscovery.spring.events;

import io.gossipdiscovery.annotation.UnstableApi;
import java.util.Objects;
import java.util.function.Function;

/**
 * Responds to queries of one type, see {@link GossipEvents#query}. Declare it as a bean:
 *
 * <pre>{@code
 * @Bean
 * QueryHandler<CacheSize> cacheSize(Prices prices) {
 *     return new QueryHandler<>(CacheSize.class, query -> prices.size());
 * }
 * }</pre>
 *
 * @param responder must return quickly, because queries are handled one at a time
 * @since 0.1.0
 */
@UnstableApi
public record QueryHandler<Q>(Class<Q> type, Function<Q, ?> responder) {
    /**
     * Checks the components.
     *
     * @throws NullPointerException if a component is null
     */
    public QueryHandler {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(responder, "responder");
    }
}
