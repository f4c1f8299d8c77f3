package io.gossipdiscovery.node;

import io.gossipdiscovery.catalog.Subscription;
import io.gossipdiscovery.model.Limits;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.messaging.Answers;
import io.gossipdiscovery.model.messaging.EventsLost;
import io.gossipdiscovery.model.messaging.UserEvent;
import io.gossipdiscovery.swim.message.Message;
import io.gossipdiscovery.swim.runtime.SwimListener;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Dispatches received messages to application callbacks, one at a time. If the callback queue is
 * full, events are dropped and reported as {@link EventsLost}.
 */
final class MessageHandlers implements SwimListener {
    /** Memory limit for queued messages. Above it, new events and requests are dropped. */
    static final long MAX_WAITING_BYTES = 16L << 20;

    /** Estimated memory overhead of a queued message, excluding its payload. */
    private static final int MESSAGE_BYTES = 200;

    private static final Logger log = LoggerFactory.getLogger(Node.class);

    private final Executor callbacks;
    private final BiConsumer<NodeId, Message.Answer> sender;
    private final List<Consumer<Object>> subscribers = new CopyOnWriteArrayList<>();
    private final Map<String, Function<byte[], byte @Nullable []>> questionHandlers =
            new ConcurrentHashMap<>();
    private final Map<Long, OpenQuestion> openQuestions = new ConcurrentHashMap<>();
    private final Map<NodeId, EventsLost> lost = new LinkedHashMap<>(); // guarded by itself
    private final AtomicLong waitingBytes = new AtomicLong();

    /**
     * Creates a dispatcher with no subscribers or handlers.
     *
     * @param callbacks runs the application's callbacks, one at a time
     * @param sender sends an answer to the node that asked
     */
    MessageHandlers(Executor callbacks, BiConsumer<NodeId, Message.Answer> sender) {
        this.callbacks = callbacks;
        this.sender = sender;
    }

    /** Registers a subscriber for {@link UserEvent} or {@link EventsLost} notifications. */
    <T> Subscription subscribe(Class<T> type, Consumer<T> subscriber) {
        Consumer<Object> added =
                message -> {
                    if (type.isInstance(message)) {
                        subscriber.accept(type.cast(message));
                    }
                };
        subscribers.add(added);
        return () -> subscribers.remove(added);
    }

    @Override
    public void eventReceived(UserEvent event) {
        if (isFull()) {
            eventsLost(new EventsLost(event.publisher(), event.number(), event.number()));
        } else if (!subscribers.isEmpty()) {
            run(event.payload().length, () -> pass(event));
        }
    }

    /** Queues a lost-events notification. Pending notifications are merged per publisher. */
    @Override
    public void eventsLost(EventsLost events) {
        synchronized (lost) {
            if (lost.isEmpty()) {
                run(0, this::passLost);
            }
            lost.merge(
                    events.publisher(),
                    events,
                    (a, b) -> new EventsLost(a.publisher(), a.from(), b.to()));
        }
    }

    private void passLost() {
        List<EventsLost> all;
        synchronized (lost) {
            all = List.copyOf(lost.values());
            lost.clear();
        }
        all.forEach(this::pass);
    }

    private void pass(Object message) {
        subscribers.forEach(subscriber -> runSafely(() -> subscriber.accept(message)));
    }

    Subscription answer(String name, Function<byte[], byte @Nullable []> handler) {
        questionHandlers.put(name, handler);
        return () -> questionHandlers.remove(name, handler);
    }

    @Override
    public void questionReceived(NodeId asker, Message.Question question) {
        Function<byte[], byte @Nullable []> handler = questionHandlers.get(question.name());
        if (handler == null) {
            sender.accept(asker, new Message.Answer(question.sequence(), null));
        } else if (!isFull()) {
            run(question.payload().length, () -> answer(asker, question, handler));
        }
    }

    private void answer(
            NodeId asker, Message.Question question, Function<byte[], byte @Nullable []> handler) {
        byte[] payload = handler.apply(question.payload());
        if (payload != null) {
            Limits.checkMessage(question.name(), payload);
        }
        sender.accept(asker, new Message.Answer(question.sequence(), payload));
    }

    int openQuestions() {
        return openQuestions.size();
    }

    /**
     * Prepares to receive the answers to a request of this node. The future completes when the
     * protocol calls {@link #questionEnded}.
     *
     * @param sequence the number that identifies the request
     * @param onAnswer called for each answer when it arrives
     */
    CompletableFuture<Answers> expectAnswers(long sequence, BiConsumer<NodeId, byte[]> onAnswer) {
        CompletableFuture<Answers> result = new CompletableFuture<>();
        openQuestions.put(sequence, new OpenQuestion(onAnswer, new LinkedHashMap<>(), result));
        return result;
    }

    @Override
    public void answerReceived(long sequence, NodeId member, byte @Nullable [] payload) {
        OpenQuestion question = openQuestions.get(sequence);
        if (question != null && payload != null) {
            question.answers.put(member, payload);
            run(payload.length, () -> question.onAnswer.accept(member, payload));
        }
    }

    @Override
    public void questionEnded(long sequence, List<NodeId> missing) {
        OpenQuestion question = openQuestions.remove(sequence);
        if (question != null) {
            Answers answers = new Answers(question.answers, missing);
            question.result.completeAsync(() -> answers); // keeps callbacks off the event loop
        }
    }

    /** Cancels the futures of all requests that are still waiting for answers. */
    void close() {
        openQuestions.values().forEach(question -> question.result.cancel(false));
    }

    private boolean isFull() {
        return waitingBytes.get() > MAX_WAITING_BYTES;
    }

    /**
     * Queues an application callback. Until it runs, its payload counts towards {@link
     * #MAX_WAITING_BYTES}.
     */
    private void run(int payloadBytes, Runnable code) {
        long bytes = MESSAGE_BYTES + payloadBytes;
        waitingBytes.addAndGet(bytes);
        callbacks.execute(
                () -> {
                    waitingBytes.addAndGet(-bytes);
                    runSafely(code);
                });
    }

    private static void runSafely(Runnable code) {
        try {
            code.run();
        } catch (Throwable e) { // code of the application may throw anything
            log.error("The application failed to handle an event, a question or an answer", e);
        }
    }

    /** A request sent with {@link Messaging#ask} that is still waiting for answers. */
    private record OpenQuestion(
            BiConsumer<NodeId, byte[]> onAnswer,
            Map<NodeId, byte[]> answers,
            CompletableFuture<Answers> result) {}
}
