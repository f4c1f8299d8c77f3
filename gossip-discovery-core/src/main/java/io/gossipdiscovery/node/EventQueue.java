package io.gossipdiscovery.node;

import io.gossipdiscovery.catalog.Subscription;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.messaging.EventsLost;
import io.gossipdiscovery.model.messaging.UserEvent;
import io.gossipdiscovery.swim.runtime.LruMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Subscribers that share one thread and one queue. They get the events of a publisher in order. A
 * slow subscriber delays the others of its queue, but nothing else. Thread-safe.
 *
 * <p>The queue holds 16 MB of events. If it is full, further events are dropped, and the listeners
 * of {@link #onEventsLost} are told. If a subscriber throws, the exception is logged.
 *
 * @see Messaging#newEventQueue
 */
public final class EventQueue implements Subscription {
    /** Maximum number of publishers whose loss waits to be reported. The oldest one is dropped. */
    private static final int MAX_LOSSES = 1024;

    /** Maximum time that {@link #close} waits for the subscribers. */
    private static final long CLOSE_MILLIS = 1_000;

    private static final Logger log = LoggerFactory.getLogger(Node.class);

    private record Subscriber(String name, Consumer<UserEvent> consumer) {}

    private final ExecutorService thread;
    private final CallbackQueue queue;
    private final Consumer<EventQueue> unregister;
    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
    private final List<Consumer<EventsLost>> lossListeners = new CopyOnWriteArrayList<>();
    private final Map<NodeId, EventsLost> losses = new LruMap<>(MAX_LOSSES); // guarded by itself
    private volatile @Nullable Thread lastThread;

    /**
     * Creates a queue without subscribers.
     *
     * @param unregister returns when the queue gets no more events
     */
    EventQueue(ExecutorService thread, Consumer<EventQueue> unregister) {
        this.thread = thread;
        this.queue = new CallbackQueue(thread);
        this.unregister = unregister;
    }

    /** Passes all events with this name to the subscriber, from now on. */
    public Subscription subscribe(String name, Consumer<UserEvent> subscriber) {
        Subscriber added = new Subscriber(name, subscriber);
        subscribers.add(added);
        return () -> subscribers.remove(added);
    }

    /**
     * Calls the listener when the subscribers of this queue may have missed events. The listener
     * should clear every cache that relies on events, regardless of event name or publisher.
     */
    public Subscription onEventsLost(Consumer<EventsLost> listener) {
        lossListeners.add(listener);
        return () -> lossListeners.remove(listener);
    }

    void eventReceived(UserEvent event) {
        if (subscribers.stream().noneMatch(it -> it.name.equals(event.name()))) {
            return;
        }
        if (queue.isFull()) {
            eventsLost(new EventsLost(event.publisher(), event.number(), event.number()));
        } else {
            queue.add(event.payload().length, () -> pass(event));
        }
    }

    /** Queues a notice of loss. Notices that wait are merged for each publisher. */
    void eventsLost(EventsLost lost) {
        if (lossListeners.isEmpty()) {
            return;
        }
        synchronized (losses) {
            if (losses.isEmpty()) {
                queue.add(0, this::passLosses);
            }
            losses.merge(
                    lost.publisher(),
                    lost,
                    (a, b) ->
                            new EventsLost(
                                    a.publisher(),
                                    Math.min(a.from(), b.from()),
                                    Math.max(a.to(), b.to())));
        }
    }

    private void pass(UserEvent event) {
        lastThread = Thread.currentThread();
        for (Subscriber subscriber : subscribers) {
            if (subscriber.name.equals(event.name())) {
                queue.runSafely(() -> subscriber.consumer.accept(event));
            }
        }
    }

    private void passLosses() {
        lastThread = Thread.currentThread();
        List<EventsLost> all;
        synchronized (losses) {
            try {
                all = List.copyOf(losses.values());
            } finally {
                losses.clear(); // otherwise, no later loss would be reported
            }
        }
        for (EventsLost lost : all) {
            lossListeners.forEach(listener -> queue.runSafely(() -> listener.accept(lost)));
        }
    }

    /**
     * Ends all subscriptions of this queue. First waits up to a second until the subscribers have
     * got the events that have arrived, and logs a warning if they have not.
     */
    @Override
    public void close() {
        unregister.accept(this);
        thread.shutdown();
        try {
            if (Thread.currentThread() != lastThread) {
                thread.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!queue.isEmpty() && !subscribers.isEmpty()) {
            log.warn(
                    "This application stops listening before it has handled all events that it has received");
        }
        subscribers.clear();
        lossListeners.clear();
    }

    /** Lets the thread end after the waiting events. */
    void shutDown() {
        thread.shutdown();
    }
}
