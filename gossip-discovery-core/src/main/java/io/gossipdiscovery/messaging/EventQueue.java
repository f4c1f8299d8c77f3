package io.gossipdiscovery.messaging;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Subscription;
import java.util.function.Consumer;

/**
 * A group of event subscribers that share one thread and one queue. They get the events of a
 * publisher in order. A slow subscriber delays the others of its queue, but nothing else.
 * Thread-safe.
 *
 * <p>The memory of the queue is limited. If it is full, further events are dropped, and the
 * listeners of {@link #onEventsLost} are told. If a subscriber throws, the exception is logged.
 * Only this library implements this interface.
 *
 * @see Messaging#newEventQueue
 * @since 0.1.0
 */
@UnstableApi
public interface EventQueue extends Subscription {
    /** Passes all events with this name to the subscriber, from now on. */
    Subscription subscribe(String name, Consumer<UserEvent> subscriber);

    /**
     * Calls the listener when the subscribers of this queue may have missed events. The listener
     * should clear every cache that relies on events, regardless of event name or publisher.
     */
    Subscription onEventsLost(Consumer<EventsLost> listener);

    /**
     * Ends all subscriptions of this queue. It first blocks briefly until the queued events have
     * been delivered, and logs a warning if that takes too long.
     */
    @Override
    void close();
}
