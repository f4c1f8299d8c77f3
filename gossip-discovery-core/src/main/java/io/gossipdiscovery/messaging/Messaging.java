package io.gossipdiscovery.messaging;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends events and queries to members, including this node. A query expects a response.
 *
 * <pre>{@code
 * Messaging messaging = node.messaging();
 * messaging.subscribe("prices.changed", event -> prices.clear());
 * messaging.onEventsLost(lost -> prices.clear());
 * messaging.publish("prices.changed", new byte[0]);
 *
 * messaging.respond("prices.size", query -> new byte[] {(byte) prices.size()});
 * QueryResponses sizes = messaging.query("prices.size", new byte[0], Duration.ofSeconds(2)).join();
 * }</pre>
 *
 * <p>Every member can publish and query. Thread-safe. The subscribers of one {@link EventQueue}
 * share a thread, which keeps their events in order. Handlers do not wait for each other. If a
 * subscriber or handler throws, the exception is logged. Only this library implements this
 * interface.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface Messaging {
    /**
     * Publishes an event to all live members. Returns at once.
     *
     * <p>Delivery is at most once, and in order per publisher. Members that may have missed events
     * are notified through {@link #onEventsLost}. A process does not receive events published
     * before it started. {@code GossipDiscovery.leave} waits until the members have confirmed all
     * events.
     *
     * @param name the event name that subscribers pass to {@link #subscribe}
     * @param payload at most 64 KB; must not be changed afterwards
     * @throws IllegalArgumentException if the name or the payload is too long
     * @throws IllegalStateException if the event is refused: this node publishes faster than it can
     *     send, is starting again after a failure, is leaving or is closed
     */
    void publish(String name, byte[] payload);

    /**
     * Passes all future events with the given name to the subscriber. All subscribers that are
     * registered through this method share one {@link EventQueue}, so a slow one delays the others.
     */
    Subscription subscribe(String name, Consumer<UserEvent> subscriber);

    /**
     * Calls the listener when the subscribers of {@link #subscribe} may have missed events. The
     * listener should clear every cache that relies on events, regardless of event name or
     * publisher.
     */
    Subscription onEventsLost(Consumer<EventsLost> listener);

    /**
     * Creates a queue with a thread of its own, for subscribers that must not wait for others, or
     * that are slow. The thread runs only while there is work.
     *
     * @param name part of the name of the thread
     */
    EventQueue newEventQueue(String name);

    /**
     * Queries all live members, see {@link #query(String, byte[], Predicate, BiConsumer,
     * Duration)}.
     */
    CompletableFuture<QueryResponses> query(String name, byte[] payload, Duration timeout);

    /**
     * Sends a query to the selected live members. The future completes when all have responded, or
     * on timeout. It does not wait for a member whose process has ended. {@link
     * QueryResponses#missing} lists the members that did not respond. A handler gets the query at
     * most once.
     *
     * <p>The future completes on a thread of this node. It is cancelled if this node fails or is
     * closed first.
     *
     * @param payload at most 64 KB; must not be changed afterwards
     * @param members selects members, for example by service, zone or label
     * @param onResponse receives each response when it arrives, one at a time. The future does not
     *     wait for it
     * @throws IllegalArgumentException if the name or the payload is too long
     * @throws IllegalStateException if too many queries are pending, or if this node has left or is
     *     closed
     */
    CompletableFuture<QueryResponses> query(
            String name,
            byte[] payload,
            Predicate<Member> members,
            BiConsumer<NodeId, byte[]> onResponse,
            Duration timeout);

    /**
     * Registers the handler for {@linkplain #query queries} with this name, replacing any previous
     * one. The handler gets one query at a time, on a thread of this node.
     *
     * @param handler maps the query payload to the response payload: at most 64 KB, or null if this
     *     member has no response
     */
    Subscription respond(String name, Function<byte[], byte @Nullable []> handler);
}
