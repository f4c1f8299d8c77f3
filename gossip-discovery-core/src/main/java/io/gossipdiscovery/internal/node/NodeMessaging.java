package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.callbacks.SubscriberQueue;
import io.gossipdiscovery.internal.common.DaemonThreads;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.node.supervisor.Supervisor;
import io.gossipdiscovery.internal.swim.Swim;
import io.gossipdiscovery.internal.swim.events.Publisher;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.runtime.TokenBucket;
import io.gossipdiscovery.messaging.EventQueue;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.Messaging;
import io.gossipdiscovery.messaging.QueryResponses;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Messaging}. It validates the application's events and queries, applies size and
 * rate limits, and passes them to the protocol.
 */
final class NodeMessaging implements Messaging {
    /**
     * The rate limit for published events, in bytes per second. The size of an event is counted
     * once for each peer. Bursts of four times this amount are allowed. Above the limit, {@link
     * #publish} throws an exception.
     */
    static final long BYTES_PER_SECOND = 8L << 20;

    /**
     * The minimum number of peers that the rate limit assumes. An event's cost is its size times
     * the number of peers, so without a minimum, a node with few or no peers could publish almost
     * without limit.
     */
    private static final int MIN_MEMBERS = 8;

    /** Per-event overhead that the rate limit adds to the payload size. */
    private static final int EVENT_BYTES = 100;

    /** Maximum time that closing a {@link SubscriberQueue} waits for the event loop. */
    private static final long UNREGISTER_SECONDS = 1;

    private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    private final Supervisor supervisor;
    private final NodeView view;
    private final NodeExecutors threads;
    private final MessageHandlers handlers;
    private final BooleanSupplier isActive;
    private final SubscriberQueue defaultQueue;
    private final AtomicLong sequence = new AtomicLong();
    private final Timers clock = new Timers();
    private final TokenBucket byteLimit =
            new TokenBucket(clock, BYTES_PER_SECOND, 4 * BYTES_PER_SECOND, 4 * BYTES_PER_SECOND);

    /** The size in bytes of the published events that are still queued for the event loop. */
    private final AtomicLong queuedBytes = new AtomicLong();

    /**
     * The size in bytes of the published events that not all members have acknowledged yet. Written
     * on the event loop.
     */
    private volatile long backlogBytes;

    NodeMessaging(
            Supervisor supervisor,
            NodeView view,
            NodeExecutors threads,
            MessageHandlers handlers,
            BooleanSupplier isActive) {
        this.supervisor = supervisor;
        this.view = view;
        this.threads = threads;
        this.handlers = handlers;
        this.isActive = isActive;
        defaultQueue = new SubscriberQueue(threads.events, this::unregister);
        handlers.eventQueues().add(defaultQueue);
        clock.start(System.nanoTime());
    }

    @Override
    public synchronized void publish(String name, byte[] payload) {
        // Throws if the name or size is invalid.
        int bytes = Publisher.backlogBytesOf(name, payload);
        checkActive();
        if (unconfirmedBytes() + bytes > Publisher.MAX_BACKLOG_BYTES) {
            throw new IllegalStateException("Members have not confirmed the last "
                    + Publisher.MAX_BACKLOG_BYTES
                    + " bytes of events yet. Publish fewer or smaller events, or try again later");
        }
        spend(EVENT_BYTES + payload.length);
        boolean isAccepted = supervisor.command((swim, now) -> {
            swim.publish(now, name, payload);
            backlogBytes += bytes;
            queuedBytes.addAndGet(-bytes);
        });
        if (!isAccepted) {
            throw new IllegalStateException("the node is not working now: " + view.self());
        }
        queuedBytes.addAndGet(bytes);
    }

    @Override
    public Subscription subscribe(String name, Consumer<UserEvent> subscriber) {
        return defaultQueue.subscribe(name, subscriber);
    }

    @Override
    public Subscription onEventsLost(Consumer<EventsLost> listener) {
        return defaultQueue.onEventsLost(listener);
    }

    @Override
    public EventQueue newEventQueue(String name) {
        SubscriberQueue queue = new SubscriberQueue(threads.executor(name), this::unregister);
        handlers.eventQueues().add(queue);
        return queue;
    }

    @Override
    public CompletableFuture<QueryResponses> query(String name, byte[] payload, Duration timeout) {
        return query(name, payload, member -> true, (member, response) -> {}, timeout);
    }

    @Override
    public CompletableFuture<QueryResponses> query(
            String name,
            byte[] payload,
            Predicate<Member> members,
            BiConsumer<NodeId, byte[]> onResponse,
            Duration timeout) {
        Limits.checkMessage(name, payload);
        Objects.requireNonNull(onResponse, "onResponse");
        Objects.requireNonNull(timeout, "timeout");
        checkActive();
        List<NodeId> receivers = view.members().stream()
                .filter(member -> member.status().isLive() && members.test(member))
                .map(Member::id)
                .toList();
        long number = sequence.incrementAndGet();
        CompletableFuture<QueryResponses> result = handlers.expectResponses(number, onResponse);
        long timeoutNanos = timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout.toNanos() : MAX_TIMEOUT.toNanos();
        Message.Query query = new Message.Query(number, name, payload);
        if (!supervisor.command((swim, now) -> swim.query(now, query, receivers, timeoutNanos))
                || !isActive.getAsBoolean()) {
            handlers.cancel(number); // the node has failed, left or closed during this call
        }
        return result;
    }

    @Override
    public Subscription respond(String name, Function<byte[], byte @Nullable []> handler) {
        return handlers.respond(Limits.checkName("name", name), Objects.requireNonNull(handler, "handler"));
    }

    /**
     * Updates the size of the backlog of unconfirmed events. Called at the end of each event loop
     * iteration.
     */
    void iterationEnded(Swim swim) {
        if (backlogBytes > 0) {
            backlogBytes = swim.eventBacklogBytes();
        }
    }

    /**
     * Returns whether this node has published events that some members have not acknowledged yet.
     */
    synchronized boolean hasUnconfirmedEvents() {
        return unconfirmedBytes() > 0;
    }

    /**
     * Resets the byte count of unacknowledged events, and cancels all queries that are still
     * waiting for responses. Called when the protocol restarts after a fatal error.
     */
    synchronized void reset() {
        queuedBytes.set(0);
        backlogBytes = 0;
        handlers.cancelAll();
    }

    void close() {
        handlers.cancelAll();
        handlers.eventQueues().forEach(SubscriberQueue::shutDown);
    }

    private long unconfirmedBytes() {
        // Read queuedBytes first, so that an event that concurrently moves from the queue to the
        // backlog is counted twice rather than missed.
        return queuedBytes.get() + backlogBytes;
    }

    /**
     * Stops delivering events to a queue. It first waits briefly for the event loop, so that the
     * queue still receives the events that this node has already published.
     */
    private void unregister(SubscriberQueue queue) {
        CompletableFuture<Void> passed = new CompletableFuture<>();
        if (isActive.getAsBoolean() && supervisor.command((swim, now) -> passed.complete(null))) {
            DaemonThreads.await(passed, TimeUnit.SECONDS.toNanos(UNREGISTER_SECONDS));
        }
        handlers.eventQueues().remove(queue);
    }

    private void checkActive() {
        if (!isActive.getAsBoolean()) {
            throw new IllegalStateException("the node has left or is closed: " + view.self());
        }
    }

    private void spend(int bytes) {
        clock.advanceTo(System.nanoTime(), Long.MAX_VALUE);
        if (byteLimit.waitNanos(1) > 0) {
            throw new IllegalStateException("This node publishes more than "
                    + BYTES_PER_SECOND
                    + " bytes a second, counted once for each member."
                    + " Publish fewer or smaller events");
        }
        byteLimit.spend((double) bytes * Math.max(MIN_MEMBERS, view.peers()));
    }
}
