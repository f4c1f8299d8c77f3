package io.gossipdiscovery.spring.internal.events;

import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.spring.events.GossipEvents;
import io.gossipdiscovery.spring.events.QuestionHandler;

import org.springframework.context.ApplicationEventPublisher;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The {@link GossipEvents} implementation that is used when discovery is disabled. Events reach
 * only the application's own listeners and handlers. They are delivered on the calling thread,
 * without being converted to JSON.
 */
public final class LocalEvents implements GossipEvents {

    /**
     * The node id that {@link #ask} reports as the sender of a local handler's reply. It is a
     * placeholder, because no real node is running.
     */
    private static final NodeId SELF = NodeId.of(Address.of("127.0.0.1", 7946), Instant.EPOCH, 1);

    private final ApplicationEventPublisher listeners;
    private final Iterable<QuestionHandler<?>> handlers;

    public LocalEvents(ApplicationEventPublisher listeners, Iterable<QuestionHandler<?>> handlers) {
        this.listeners = listeners;
        this.handlers = handlers;
    }

    @Override
    public void publish(Object event) {
        listeners.publishEvent(event);
    }

    @Override
    public <T> CompletableFuture<Replies<T>> ask(
            Object question, Class<T> answer, Duration timeout) {
        for (QuestionHandler<?> handler : handlers) {
            if (handler.type() == question.getClass()) {
                return CompletableFuture.completedFuture(ask(handler, question, answer));
            }
        }
        return CompletableFuture.completedFuture(new Replies<>(Map.of(), List.of()));
    }

    private static <Q, T> Replies<T> ask(
            QuestionHandler<Q> handler, Object question, Class<T> answer) {
        try {
            T value = answer.cast(handler.answer().apply(handler.type().cast(question)));
            return new Replies<>(Map.of(SELF, value), List.of());
        } catch (RuntimeException e) {
            return new Replies<>(Map.of(), List.of(SELF));
        }
    }
}
