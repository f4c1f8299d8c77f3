package io.gossipdiscovery.spring.events;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Sends events and queries to all applications of the cluster, this one included.
 *
 * <p>{@code @EventListener} methods receive the events, and {@link EventsLost} if some may be
 * missing. They run sequentially on a dedicated thread. {@link QueryHandler} beans respond to the
 * queries.
 *
 * <p>Payloads are serialized as JSON, without the application's Jackson settings. Incoming events
 * and queries are deserialized only to types listed in {@code gossip.discovery.event-types} or
 * declared by a handler.
 *
 * <p>If discovery is switched off, events and queries reach only this application, on the calling
 * thread.
 *
 * <p>Thread-safe. Only this library implements this interface.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface GossipEvents {
    /**
     * Publishes an event to all applications. Returns at once.
     *
     * @throws IllegalArgumentException if {@code gossip.discovery.event-types} does not contain the
     *     type of the event, if Jackson cannot read that type, or if the event is too large
     * @throws IllegalStateException if events are published faster than the node can deliver them,
     *     or if the node is not running
     */
    void publish(Object event);

    /**
     * Sends a query to all applications in the cluster and collects their responses. The future
     * completes when all have responded, or after the timeout, on a thread of the node.
     *
     * @param query the object that is sent as JSON to the {@link QueryHandler} for its class
     * @param response type of the responses
     * @throws IllegalArgumentException if the query is too large
     * @throws IllegalStateException if too many queries are open, or the node is not running
     */
    <T> CompletableFuture<Responses<T>> query(Object query, Class<T> response, Duration timeout);

    /**
     * The responses that {@link GossipEvents#query} has collected from the applications of the
     * cluster.
     *
     * @param responses the response of each node that replied
     * @param missing members that did not respond in time, whose handler failed, or whose response
     *     is not of the expected type
     * @param <T> type of the responses
     */
    @UnstableApi
    record Responses<T>(Map<NodeId, T> responses, List<NodeId> missing) {}
}
