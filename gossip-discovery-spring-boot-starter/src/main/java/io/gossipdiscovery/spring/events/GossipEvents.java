package io.gossipdiscovery.spring.events;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.model.NodeId;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Sends events and questions to all applications of the cluster, this one included.
 *
 * <p>{@code @EventListener} methods receive the events, and {@link EventsLost} if some may be
 * missing. They run sequentially on a dedicated thread. {@link QuestionHandler} beans answer the
 * questions.
 *
 * <p>Payloads are serialized as JSON, without the application's Jackson settings. Incoming events
 * and questions are deserialized only to types listed in {@code gossip.discovery.event-types} or
 * declared by a handler.
 *
 * <p>If discovery is switched off, events and questions reach only this application, on the calling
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
     * Sends a request to all applications in the cluster and collects their answers. The future
     * completes when all have answered, or after the timeout, on a thread of the node.
     *
     * @param question the request, which is sent as JSON to the {@link QuestionHandler} for its
     *     class
     * @param answer type of the answers
     * @throws IllegalArgumentException if the question is too large
     * @throws IllegalStateException if too many questions are open, or the node is not running
     */
    <T> CompletableFuture<Replies<T>> ask(Object question, Class<T> answer, Duration timeout);

    /**
     * The answers that {@link GossipEvents#ask} has collected from the applications of the cluster.
     *
     * @param answers the answer of each node that replied
     * @param missing members that did not answer in time, whose handler failed, or whose answer is
     *     not of the expected type
     * @param <T> type of the answers
     */
    @UnstableApi
    record Replies<T>(Map<NodeId, T> answers, List<NodeId> missing) {}
}
