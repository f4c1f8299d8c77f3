package io.gossipdiscovery.spring.events;

import io.gossipdiscovery.annotation.UnstableApi;

import java.util.Objects;
import java.util.function.Function;

/**
 * Answers questions of one type, see {@link GossipEvents#ask}. Declare it as a bean:
 *
 * <pre>{@code
 * @Bean
 * QuestionHandler<CacheSize> cacheSize(Prices prices) {
 *     return new QuestionHandler<>(CacheSize.class, question -> prices.size());
 * }
 * }</pre>
 *
 * @param answer must return quickly, because questions are answered one at a time
 * @since 0.1.0
 */
@UnstableApi
public record QuestionHandler<Q>(Class<Q> type, Function<Q, ?> answer) {
    /**
     * Checks the components.
     *
     * @throws NullPointerException if a component is null
     */
    public QuestionHandler {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(answer, "answer");
    }
}
