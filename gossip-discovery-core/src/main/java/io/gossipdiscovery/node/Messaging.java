package io.gossipdiscovery.node;

import io.gossipdiscovery.catalog.Subscription;
import io.gossipdiscovery.engine.Supervisor;
import io.gossipdiscovery.model.Limits;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.messaging.Answers;
import io.gossipdiscovery.model.messaging.EventsLost;
import io.gossipdiscovery.model.messaging.UserEvent;
import io.gossipdiscovery.swim.Swim;
import io.gossipdiscovery.swim.events.Publisher;
import io.gossipdiscovery.swim.message.Message;
import io.gossipdiscovery.swim.runtime.Timers;
import io.gossipdiscovery.swim.runtime.TokenBucket;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Sends events and questions (requests that expect an answer) to members, including this node.
 *
 * <pre>{@code
 * Messaging messaging = node.messaging();
 * messaging.subscribe("prices.changed", event -> prices.clear());
 * messaging.onEventsLost(lost -> prices.clear());
 * messaging.publish("prices.changed", new byte[0]);
 *
 * messaging.answer("prices.size", question -> new byte[] {(byte) prices.size()});
 * Answers sizes = messaging.ask("prices.size", new byte[0], Duration.ofSeconds(2)).join();
 * }</pre>
 *
 * <p>Every member can publish and ask. Thread-safe. Subscribers share one thread, and handlers
 * share another. If one throws, the exception is logged.
 */
public final class Messaging {
    /**
     * Publishing rate limit, measured as event size times number of peers. Allows bursts of four
     * times this amount. Above the limit, {@link #publish} throws.
     */
    static final long BYTES_PER_SECOND = 8L << 20;

    /**
     * The rate limit for events assumes at least this many receivers, so that a node in a tiny
     * cluster cannot publish too fast.
     */
    private static final int MIN_MEMBERS = 8;

    /** Per-event overhead that the rate limit adds to the payload size. */
    private static final int EVENT_BYTES = 100;

    /** Maximum time that closing an {@link EventQueue} waits for the event loop. */
    private static final long UNREGISTER_SECONDS = 1;

    private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    private final Supervisor supervisor;
    private final NodeView view;
    private final Threads threads;
    private final MessageHandlers handlers;
    private final BooleanSupplier isActive;
    private final EventQueue defaultQueue;
    private final AtomicLong sequence = new AtomicLong();
    private final Timers clock = new Timers();
    private final TokenBucket byteLimit =
            new TokenBucket(clock, BYTES_PER_SECOND, 4 * BYTES_PER_SECOND, 4 * BYTES_PER_SECOND);

    /** Memory of accepted events that the event loop has not taken yet, in bytes. */
    private final AtomicLong queuedBytes = new AtomicLong();

    /** Memory of events that members are still fetching, in bytes. Written on the event loop. */
    private volatile long backlogBytes;

    Messaging(
            Supervisor supervisor,
            NodeView view,
            Threads threads,
            MessageHandlers handlers,
            BooleanSupplier isActive) {
        this.supervisor = supervisor;
        this.view = view;
        this.threads = threads;
        this.handlers = handlers;
        this.isActive = isActive;
        defaultQueue = new EventQueue(threads.events(), this::unregister);
        handlers.eventQueues().add(defaultQueue);
        clock.start(System.nanoTime());
    }

    /**
     * Publishes an event to all live members. Returns at once.
     *
     * <p>Delivery is at most once, and in order per publisher. Members that may have missed events
     * are notified through {@link #onEventsLost}. A process does not receive events published
     * before it started. {@code GossipDiscovery.leave} waits until the members have confirmed all
     * events.
     *
     * @param name the event name that subscribers pass to {@link #subscribe}
     * @param payload at most {@link Limits#PAYLOAD_BYTES}; must not be changed afterwards
     * @throws IllegalArgumentException if the name or the payload is too long
     * @throws IllegalStateException if the event is refused: this node publishes faster than it can
     *     send, is starting again after a failure, is leaving or is closed
     */
    public synchronized void publish(String name, byte[] payload) {
        int bytes = Publisher.backlogBytesOf(name, payload); // checks the limits
        checkActive();
        if (unconfirmedBytes() + bytes > Publisher.MAX_BACKLOG_BYTES) {
            throw new IllegalStateException(
                    "Members have not confirmed the last "
                            + Publisher.MAX_BACKLOG_BYTES
                            + " bytes of events yet. Publish fewer or smaller events, or try again later");
        }
        spend(EVENT_BYTES + payload.length);
        boolean isAccepted =
                supervisor.command(
                        (swim, now) -> {
                            swim.publish(now, name, payload);
                            backlogBytes += bytes;
                            queuedBytes.addAndGet(-bytes);
                        });
        if (!isAccepted) {
            throw new IllegalStateException("the node is not working now: " + view.self());
        }
        queuedBytes.addAndGet(bytes);
    }

    /**
     * Passes all events with this name to the subscriber, from now on. All subscribers of this
     * method share one {@link EventQueue}.
     */
    public Subscription subscribe(String name, Consumer<UserEvent> subscriber) {
        return defaultQueue.subscribe(name, subscriber);
    }

    /**
     * Calls the listener when the subscribers of {@link #subscribe} may have missed events. The
     * listener should clear every cache that relies on events, regardless of event name or
     * publisher.
     */
    public Subscription onEventsLost(Consumer<EventsLost> listener) {
        return defaultQueue.onEventsLost(listener);
    }

    /**
     * Creates a queue with a thread of its own, for subscribers that must not wait for others, or
     * that are slow. The thread runs only while there is work.
     *
     * @param name part of the name of the thread
     */
    public EventQueue newEventQueue(String name) {
        EventQueue queue = new EventQueue(threads.newCallbackThread(name), this::unregister);
        handlers.eventQueues().add(queue);
        return queue;
    }

    /** Asks all live members, see {@link #ask(String, byte[], Predicate, BiConsumer, Duration)}. */
    public CompletableFuture<Answers> ask(String name, byte[] payload, Duration timeout) {
        return ask(name, payload, member -> true, (member, answer) -> {}, timeout);
    }

    /**
     * Sends a request to the selected live members. The future completes when all have answered, or
     * on timeout. {@link Answers#missing} lists the members that did not answer. A handler gets the
     * request at most once.
     *
     * <p>The future completes on a thread of this node. It is cancelled if this node fails or is
     * closed first.
     *
     * @param payload at most {@link Limits#PAYLOAD_BYTES}; must not be changed afterwards
     * @param members selects members, for example by service, zone or label
     * @param onAnswer receives each answer when it arrives, one at a time. The future does not wait
     *     for it
     * @throws IllegalArgumentException if the name or the payload is too long
     * @throws IllegalStateException if too many requests are pending, or if this node has left or
     *     is closed
     */
    public CompletableFuture<Answers> ask(
            String name,
            byte[] payload,
            Predicate<Member> members,
            BiConsumer<NodeId, byte[]> onAnswer,
            Duration timeout) {
        Limits.checkMessage(name, payload);
        checkActive();
        List<NodeId> receivers =
                view.members().stream()
                        .filter(member -> member.status().isLive() && members.test(member))
                        .map(Member::id)
                        .toList();
        long number = sequence.incrementAndGet();
        CompletableFuture<Answers> result = handlers.expectAnswers(number, onAnswer);
        long timeoutNanos =
                timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout.toNanos() : MAX_TIMEOUT.toNanos();
        Message.Question question = new Message.Question(number, name, payload);
        if (!supervisor.command((swim, now) -> swim.ask(now, question, receivers, timeoutNanos))
                || !isActive.getAsBoolean()) {
            handlers.cancel(number); // the node has failed, left or closed during this call
        }
        return result;
    }

    /**
     * Registers the handler for {@link #ask} requests with this name, replacing any previous one.
     *
     * @param handler maps the request payload to the response payload: at most {@link
     *     Limits#PAYLOAD_BYTES}, or null if this member has no answer
     */
    public Subscription answer(String name, Function<byte[], byte @Nullable []> handler) {
        return handlers.answer(name, handler);
    }

    /** Updates what the members have confirmed. Called on the event loop. */
    void turnEnded(Swim swim) {
        if (backlogBytes > 0) {
            backlogBytes = swim.eventBacklogBytes();
        }
    }

    /** Returns whether members may still lack events that were accepted. */
    synchronized boolean hasUnconfirmedEvents() {
        return unconfirmedBytes() > 0;
    }

    /** Forgets the events and questions of an engine that has failed and ended. */
    synchronized void reset() {
        queuedBytes.set(0);
        backlogBytes = 0;
        handlers.cancelAll();
    }

    void close() {
        handlers.cancelAll();
        handlers.eventQueues().forEach(EventQueue::shutDown);
    }

    private long unconfirmedBytes() {
        return queuedBytes.get() + backlogBytes; // in this order, an event that moves counts twice
    }

    /** Removes a queue, after it has got the events that this node has published so far. */
    private void unregister(EventQueue queue) {
        CountDownLatch passed = new CountDownLatch(1);
        try {
            if (isActive.getAsBoolean() && supervisor.command((swim, now) -> passed.countDown())) {
                passed.await(UNREGISTER_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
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
            throw new IllegalStateException(
                    "This node publishes more than "
                            + BYTES_PER_SECOND
                            + " bytes a second, counted once for each member."
                            + " Publish fewer or smaller events");
        }
        byteLimit.spend((double) bytes * Math.max(MIN_MEMBERS, view.peers()));
    }
}
