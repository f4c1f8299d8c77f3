package io.gossipdiscovery.spring.internal.events;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.events.GossipEvents;
import io.gossipdiscovery.spring.events.QueryHandler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.springframework.context.ApplicationEventPublisher;

/**
 * The {@link GossipEvents} implementation that is used when discovery is disabled. Events reach
 * only the application's own listeners and handlers. They are delivered on the calling thread,
 * without being converted to JSON.
 */
public record LocalEvents(ApplicationEventPublisher listeners, Iterable<QueryHandler<?>> handlers)
        implements GossipEvents {

    /**
     * The node id that {@link #query} reports as the sender of a local handler's reply. It is a
     * placeholder, because no real node is running.
     */
    private static final NodeId SELF = NodeId.of(Address.of("127.0.0.1", 7946), Instant.EPOCH, 1);

    @Override
    public void publish(Object event) {
        listeners.publishEvent(event);
    }

    @Override
    public <T> CompletableFuture<Responses<T>> query(Object query, Class<T> response, Duration timeout) {
        for (QueryHandler<?> handler : handlers) {
            if (handler.type() == query.getClass()) {
                return CompletableFuture.completedFuture(query(handler, query, response));
            }
        }
        return CompletableFuture.completedFuture(new Responses<>(Map.of(), List.of()));
    }

    private static <Q, T> Responses<T> query(QueryHandler<Q> handler, Object query, Class<T> response) {
        try {
            T value = response.cast(handler.responder().apply(handler.type().cast(query)));
            return new Responses<>(Map.of(SELF, value), List.of());
        } catch (RuntimeException e) {
            return new Responses<>(Map.of(), List.of(SELF));
        }
    }
}
