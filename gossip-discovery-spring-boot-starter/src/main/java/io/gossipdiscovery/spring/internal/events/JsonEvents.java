package io.gossipdiscovery.spring.internal.events;

import io.gossipdiscovery.internal.common.TextSanitizer;
import io.gossipdiscovery.messaging.EventQueue;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.Messaging;
import io.gossipdiscovery.messaging.QueryResponses;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;
import io.gossipdiscovery.spring.events.GossipEvents;
import io.gossipdiscovery.spring.events.QueryHandler;
import io.gossipdiscovery.spring.node.GossipNode;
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
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.json.JsonMapper;

/** Writes events and queries as JSON, and passes received ones to listeners and handlers. */
public final class JsonEvents implements GossipEvents {
    private final GossipNode node;
    private final Supplier<JsonMapper> json =
            SingletonSupplier.of(() -> EventJson.builder().build());
    private final ApplicationEventPublisher listeners;
    private final Set<Class<?>> types;
    private final Iterable<QueryHandler<?>> handlers;
    private final Set<Class<?>> readableTypes = ConcurrentHashMap.newKeySet();

    /**
     * Creates the API through which this application exchanges events and queries with other
     * applications.
     *
     * @param listeners Spring's publisher, which is given each received event
     * @param types the types of events that this application publishes and receives
     * @param handlers the beans that respond to queries from other applications. They are not
     *     accessed until {@link #subscribe} is called, because they may depend on this object
     */
    public JsonEvents(
            GossipNode node,
            ApplicationEventPublisher listeners,
            Collection<Class<?>> types,
            Iterable<QueryHandler<?>> handlers) {
        this.node = node;

        this.listeners = listeners;
        this.types = Set.copyOf(types);
        this.handlers = handlers;
    }

    @Override
    public void publish(Object event) {
        Class<?> type = event instanceof Enum<?> constant ? constant.getDeclaringClass() : event.getClass();
        if (!types.contains(type)) {
            throw new IllegalArgumentException("Add " + type.getName() + " to gossip.discovery.event-types");
        }
        byte[] payload = write(event);
        if (!readableTypes.contains(type)) {
            // Deserialize once, so that an unreadable event fails in the publisher rather than in
            // every receiver.
            read(payload, type);
            readableTypes.add(type);
        }
        messaging().publish(type.getName(), payload);
    }

    @Override
    public <T> CompletableFuture<Responses<T>> query(Object query, Class<T> response, Duration timeout) {
        return messaging()
                .query(query.getClass().getName(), write(query), timeout)
                .thenApply(responses -> read(responses, response));
    }

    /** Starts passing events to Spring's listeners, and queries to {@link QueryHandler} beans. */
    public List<Subscription> subscribe(Messaging messaging) {
        EventQueue queue = messaging.newEventQueue("application-events");
        for (Class<?> type : types) {
            queue.subscribe(type.getName(), event -> receive(event, type));
        }
        queue.onEventsLost(listeners::publishEvent);
        List<Subscription> subscriptions = new ArrayList<>(List.of(queue));
        handlers.forEach(handler -> subscriptions.add(respond(messaging, handler)));
        return subscriptions;
    }

    private void receive(UserEvent received, Class<?> type) {
        Object event;
        try {
            event = read(received.payload(), type);
        } catch (IllegalArgumentException e) {
            listeners.publishEvent(new EventsLost(received.publisher(), received.number(), received.number()));
            throw e;
        }
        listeners.publishEvent(event);
    }

    private <Q> Subscription respond(Messaging messaging, QueryHandler<Q> handler) {
        return messaging.respond(handler.type().getName(), query -> {
            Q asked = read(query, handler.type());
            return write(handler.responder().apply(asked));
        });
    }

    private <T> Responses<T> read(QueryResponses responses, Class<T> type) {
        Map<NodeId, T> values = new LinkedHashMap<>();
        List<NodeId> missing = new ArrayList<>(responses.missing());
        responses.responses().forEach((member, response) -> {
            try {
                values.put(member, read(response, type));
            } catch (IllegalArgumentException e) {
                missing.add(member);
            }
        });
        return new Responses<>(values, missing);
    }

    private <T> T read(byte[] payload, Class<T> type) {
        try {
            return json.get().readValue(payload, type);
        } catch (Exception e) {
            // The exception is not passed on, because its message contains untrusted text from the
            // sender.
            throw new IllegalArgumentException("Cannot read "
                    + type.getName()
                    + " from JSON: "
                    + TextSanitizer.of(String.valueOf(e.getMessage())));
        }
    }

    private byte[] write(@Nullable Object value) {
        try {
            return json.get().writeValueAsBytes(value);
        } catch (Exception e) {
            // Exception is caught because this code is also compiled against Jackson 2, whose
            // exceptions are checked.
            throw new IllegalArgumentException("Cannot write JSON: " + e.getMessage(), e);
        }
    }

    private Messaging messaging() {
        return node.discovery().messaging();
    }
}
