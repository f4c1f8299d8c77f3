package io.gossipdiscovery.node;

import io.gossipdiscovery.catalog.Subscription;
import io.gossipdiscovery.model.Limits;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.messaging.Answers;
import io.gossipdiscovery.model.messaging.EventsLost;
import io.gossipdiscovery.model.messaging.UserEvent;
import io.gossipdiscovery.swim.Swim;
import io.gossipdiscovery.swim.message.Message;
import io.gossipdiscovery.swim.runtime.Timers;
import io.gossipdiscovery.swim.runtime.TokenBucket;
import io.gossipdiscovery.transport.ProtocolDriver;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
 * <p>Every member can publish and ask. Thread-safe. Subscribers and handlers run on the callback
 * thread of this node, one at a time. If one throws, the exception is logged.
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

    /** Maximum number of requests awaiting answers. At the limit, {@code ask} throws. */
    static final int MAX_OPEN_QUESTIONS = 64;

    private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

    private final Swim swim;
    private final ProtocolDriver driver;
    private final NodeView view;
    private final MessageHandlers handlers;
    private final BooleanSupplier isActive;
    private final AtomicLong sequence = new AtomicLong();
    private final Timers clock = new Timers();
    private final TokenBucket byteLimit =
            new TokenBucket(clock, BYTES_PER_SECOND, 4 * BYTES_PER_SECOND, 4 * BYTES_PER_SECOND);

    Messaging(
            Swim swim,
            ProtocolDriver driver,
            NodeView view,
            MessageHandlers handlers,
            BooleanSupplier isActive) {
        this.swim = swim;
        this.driver = driver;
        this.view = view;
        this.handlers = handlers;
        this.isActive = isActive;
        clock.start(System.nanoTime());
    }

    /**
     * Publishes an event to all live members. Returns at once.
     *
     * <p>Delivery is at most once, and in order per publisher. Members that may have missed events
     * are notified through {@link #onEventsLost}. A process does not receive events published
     * before it started.
     *
     * @param name the event name that subscribers pass to {@link #subscribe}
     * @param payload at most {@link Limits#PAYLOAD_BYTES}; must not be changed afterwards
     * @throws IllegalArgumentException if the name or the payload is too long
     * @throws IllegalStateException if this node exceeds its rate limit, has left or is closed
     */
    public void publish(String name, byte[] payload) {
        Limits.checkMessage(name, payload);
        checkActive();
        spend(EVENT_BYTES + payload.length);
        driver.command(now -> swim.publish(now, name, payload));
    }

    /** Passes all events with this name to the subscriber, from now on. */
    public Subscription subscribe(String name, Consumer<UserEvent> subscriber) {
        return handlers.subscribe(
                UserEvent.class,
                event -> {
                    if (event.name().equals(name)) {
                        subscriber.accept(event);
                    }
                });
    }

    /**
     * Calls the listener when this node may have missed events. The listener should clear every
     * cache that relies on events, regardless of event name or publisher.
     */
    public Subscription onEventsLost(Consumer<EventsLost> listener) {
        return handlers.subscribe(EventsLost.class, listener);
    }

    /** Asks all live members, see {@link #ask(String, byte[], Predicate, BiConsumer, Duration)}. */
    public CompletableFuture<Answers> ask(String name, byte[] payload, Duration timeout) {
        return ask(name, payload, member -> true, (member, answer) -> {}, timeout);
    }

    /**
     * Sends a request to the selected live members. The future completes when all have answered, or
     * on timeout. {@link Answers#missing} lists the members that did not answer.
     *
     * @param payload at most {@link Limits#PAYLOAD_BYTES}; must not be changed afterwards
     * @param members selects members, for example by service, zone or label
     * @param onAnswer receives each answer when it arrives, on the callback thread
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
        if (handlers.openQuestions() >= MAX_OPEN_QUESTIONS) {
            throw new IllegalStateException(
                    "More than " + MAX_OPEN_QUESTIONS + " questions wait for answers");
        }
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
        driver.command(now -> swim.ask(now, question, receivers, timeoutNanos));
        if (!isActive.getAsBoolean()) {
            result.cancel(false); // the node left or was closed during this call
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

    private void checkActive() {
        if (!isActive.getAsBoolean()) {
            throw new IllegalStateException("the node has left or is closed: " + view.self());
        }
    }

    private synchronized void spend(int bytes) {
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
