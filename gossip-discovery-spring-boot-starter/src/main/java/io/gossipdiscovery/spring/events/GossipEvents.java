package io.gossipdiscovery.spring.events;

import io.gossipdiscovery.catalog.Subscription;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.messaging.Answers;
import io.gossipdiscovery.model.messaging.EventsLost;
import io.gossipdiscovery.model.messaging.UserEvent;
import io.gossipdiscovery.model.text.Printable;
import io.gossipdiscovery.node.EventQueue;
import io.gossipdiscovery.node.Messaging;
import io.gossipdiscovery.spring.node.GossipNode;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.util.function.SingletonSupplier;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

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
 */
public final class GossipEvents {
    private final GossipNode node;
    private final Supplier<JsonMapper> json =
            SingletonSupplier.of(() -> EventJson.builder().build());
    private final ApplicationEventPublisher listeners;
    private final Set<Class<?>> types;
    private final Iterable<QuestionHandler<?>> handlers;
    private final Set<Class<?>> readableTypes = ConcurrentHashMap.newKeySet();

    /**
     * Creates the API through which this application exchanges events and questions with others.
     *
     * @param listeners Spring's publisher, which is given each received event
     * @param types types of events that this application publishes and receives
     * @param handlers the beans that answer questions of other applications. Read only by {@link
     *     #subscribe}, because they may depend on this object
     */
    public GossipEvents(
            GossipNode node,
            ApplicationEventPublisher listeners,
            Collection<Class<?>> types,
            Iterable<QuestionHandler<?>> handlers) {
        this.node = node;

        this.listeners = listeners;
        this.types = Set.copyOf(types);
        this.handlers = handlers;
    }

    /**
     * Publishes an event to all applications. Returns at once.
     *
     * @throws IllegalArgumentException if {@code gossip.discovery.event-types} does not contain the
     *     type of the event, if Jackson cannot read that type, or if the event is too large
     * @throws IllegalStateException if the node refuses the event, because it cannot send so much
     *     or is not running
     */
    public void publish(Object event) {
        Class<?> type =
                event instanceof Enum<?> constant ? constant.getDeclaringClass() : event.getClass();
        if (!types.contains(type)) {
            throw new IllegalArgumentException(
                    "Add " + type.getName() + " to gossip.discovery.event-types");
        }
        byte[] payload = json.get().writeValueAsBytes(event);
        if (!readableTypes.contains(type)) {
            read(payload, type); // fails here, instead of in all receivers
            readableTypes.add(type);
        }
        messaging().publish(type.getName(), payload);
    }

    /**
     * Sends a request to all applications in the cluster and collects their answers. The future
     * completes when all have answered, or after the timeout.
     *
     * @param question the request, which is sent as JSON to the {@link QuestionHandler} for its
     *     class
     * @param answer type of the answers
     */
    public <T> CompletableFuture<Replies<T>> ask(
            Object question, Class<T> answer, Duration timeout) {
        return messaging()
                .ask(question.getClass().getName(), json.get().writeValueAsBytes(question), timeout)
                .thenApply(answers -> read(answers, answer));
    }

    /**
     * Starts passing events to Spring's listeners, and requests to {@link QuestionHandler} beans.
     */
    public List<Subscription> subscribe(Messaging messaging) {
        EventQueue queue = messaging.newEventQueue("application-events");
        for (Class<?> type : types) {
            queue.subscribe(type.getName(), event -> receive(event, type));
        }
        queue.onEventsLost(listeners::publishEvent);
        List<Subscription> subscriptions = new ArrayList<>(List.of(queue));
        handlers.forEach(handler -> subscriptions.add(answer(messaging, handler)));
        return subscriptions;
    }

    private void receive(UserEvent received, Class<?> type) {
        Object event;
        try {
            event = read(received.payload(), type);
        } catch (IllegalArgumentException e) {
            listeners.publishEvent(
                    new EventsLost(received.publisher(), received.number(), received.number()));
            throw e;
        }
        listeners.publishEvent(event);
    }

    private <Q> Subscription answer(Messaging messaging, QuestionHandler<Q> handler) {
        return messaging.answer(
                handler.type().getName(),
                question -> {
                    Q asked = read(question, handler.type());
                    return json.get().writeValueAsBytes(handler.answer().apply(asked));
                });
    }

    private <T> Replies<T> read(Answers answers, Class<T> type) {
        Map<NodeId, T> values = new LinkedHashMap<>();
        List<NodeId> missing = new ArrayList<>(answers.missing());
        answers.answers()
                .forEach(
                        (member, answer) -> {
                            try {
                                values.put(member, json.get().readValue(answer, type));
                            } catch (JacksonException e) {
                                missing.add(member);
                            }
                        });
        return new Replies<>(values, missing);
    }

    private <T> T read(byte[] payload, Class<T> type) {
        try {
            return json.get().readValue(payload, type);
        } catch (JacksonException e) { // not passed on, because its message has text of the sender
            throw new IllegalArgumentException(
                    "Cannot read "
                            + type.getName()
                            + " from JSON: "
                            + Printable.of(e.getMessage()));
        }
    }

    private Messaging messaging() {
        return node.discovery().messaging();
    }

    /**
     * The answers that {@link GossipEvents#ask} has collected from the applications of the cluster.
     *
     * @param answers the answer of each node that replied
     * @param missing members that did not answer in time, whose handler failed, or whose answer is
     *     not of the expected type
     */
    public record Replies<T>(Map<NodeId, T> answers, List<NodeId> missing) {}
}
