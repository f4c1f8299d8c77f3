package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.node.callbacks.CallbackQueue;
import io.gossipdiscovery.internal.node.callbacks.SerialExecutor;
import io.gossipdiscovery.internal.node.callbacks.SubscriberQueue;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.messaging.Answers;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Passes events, questions and answers from the event loop to the threads of the application. */
final class MessageHandlers implements SwimListener {
    /**
     * Maximum number of {@code Messaging.ask} requests that may be waiting for answers. Further
     * requests fail with an exception.
     */
    static final int MAX_OPEN_QUESTIONS = 64;

    /**
     * Maximum number of {@code Messaging.ask} requests that are either waiting for answers or still
     * running the application's callbacks. Further requests fail with an exception.
     */
    private static final int MAX_UNFINISHED_QUESTIONS = 2 * MAX_OPEN_QUESTIONS;

    private static final Logger log = BackgroundLog.getLogger(Node.class);

    private record Handler(Function<byte[], byte @Nullable []> function, CallbackQueue queue) {}

    private final NodeExecutors threads;
    private final BiConsumer<NodeId, Message.Answer> sender;
    private final List<SubscriberQueue> eventQueues = new CopyOnWriteArrayList<>();
    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
    private final Map<Long, OpenQuestion> openQuestions = new ConcurrentHashMap<>();
    private final AtomicInteger unfinishedQuestions = new AtomicInteger();

    /**
     * Creates a dispatcher with no subscribers or handlers.
     *
     * @param sender sends an answer to the node that asked
     */
    MessageHandlers(NodeExecutors threads, BiConsumer<NodeId, Message.Answer> sender) {
        this.threads = threads;
        this.sender = sender;
    }

    /**
     * Returns the mutable, thread-safe list of the queues to which received application events are
     * delivered.
     */
    List<SubscriberQueue> eventQueues() {
        return eventQueues;
    }

    @Override
    public void eventReceived(UserEvent event) {
        eventQueues.forEach(queue -> queue.eventReceived(event));
    }

    @Override
    public void eventsLost(EventsLost lost) {
        eventQueues.forEach(queue -> queue.eventsLost(lost));
    }

    /**
     * Registers the handler for questions with the given name. Each handler has its own queue, so a
     * slow handler does not delay the others.
     */
    Subscription answer(String name, Function<byte[], byte @Nullable []> function) {
        Handler handler =
                new Handler(function, new CallbackQueue(new SerialExecutor(threads.callbacks())));
        handlers.put(name, handler);
        return () -> handlers.remove(name, handler);
    }

    /**
     * Queues a received question for its handler. If the queue is full, the question is dropped,
     * and the asking node reports this node as not having answered.
     */
    @Override
    public void questionReceived(NodeId asker, Message.Question question) {
        Handler handler = handlers.get(question.name());
        if (handler == null) {
            sender.accept(asker, new Message.Answer(question.sequence(), null));
        } else if (!handler.queue.isFull()) {
            handler.queue.add(question.payload().length, () -> answer(asker, question, handler));
        }
    }

    private void answer(NodeId asker, Message.Question question, Handler handler) {
        byte[] payload = handler.function.apply(question.payload());
        if (payload != null) {
            Limits.checkMessage(question.name(), payload);
        }
        sender.accept(asker, new Message.Answer(question.sequence(), payload));
    }

    /**
     * Prepares to receive the answers to a question of this node. The future completes when the
     * protocol calls {@link #questionEnded}.
     *
     * @param onAnswer called for each answer when it arrives
     * @throws IllegalStateException if there are too many questions
     */
    synchronized CompletableFuture<Answers> expectAnswers(
            long sequence, BiConsumer<NodeId, byte[]> onAnswer) {
        if (openQuestions.size() >= MAX_OPEN_QUESTIONS) {
            throw new IllegalStateException(
                    "More than " + MAX_OPEN_QUESTIONS + " questions wait for answers");
        }
        if (unfinishedQuestions.get() >= MAX_UNFINISHED_QUESTIONS) {
            throw new IllegalStateException(
                    "The application is still handling the answers to earlier questions");
        }
        OpenQuestion question = new OpenQuestion(onAnswer);
        openQuestions.put(sequence, question);
        unfinishedQuestions.incrementAndGet();
        return question.result;
    }

    @Override
    public void answerReceived(long sequence, NodeId member, byte @Nullable [] payload) {
        OpenQuestion question = openQuestions.get(sequence);
        if (question != null && payload != null) {
            question.answers.put(member, payload);
            question.callbacks =
                    question.callbacks.thenRunAsync(
                            () -> question.pass(member, payload), threads.futures());
        }
    }

    @Override
    public void questionEnded(long sequence, List<NodeId> missing) {
        end(sequence, question -> question.result.complete(new Answers(question.answers, missing)));
    }

    /**
     * Cancels the future of a pending question. Used when the protocol has stopped and can no
     * longer complete it.
     */
    void cancel(long sequence) {
        end(sequence, question -> question.result.cancel(false));
    }

    void cancelAll() {
        openQuestions.keySet().forEach(this::cancel);
    }

    private void end(long sequence, Consumer<OpenQuestion> completion) {
        OpenQuestion question = openQuestions.remove(sequence);
        if (question != null) {
            CompletableFuture.runAsync(() -> completion.accept(question), threads.futures())
                    .runAfterBoth(question.callbacks, unfinishedQuestions::decrementAndGet);
        }
    }

    /**
     * A request that this node has sent with {@code Messaging.ask}, and that is still waiting for
     * answers.
     */
    private static final class OpenQuestion {
        private final BiConsumer<NodeId, byte[]> onAnswer;
        private final Map<NodeId, byte[]> answers = new LinkedHashMap<>();
        private final CompletableFuture<Answers> result = new CompletableFuture<>();

        /** Completes when {@link #onAnswer} has handled all answers so far. */
        private volatile CompletableFuture<Void> callbacks =
                CompletableFuture.completedFuture(null);

        private OpenQuestion(BiConsumer<NodeId, byte[]> onAnswer) {
            this.onAnswer = onAnswer;
        }

        private void pass(NodeId member, byte[] payload) {
            try {
                onAnswer.accept(member, payload);
            } catch (Throwable e) { // code of the application may throw anything
                log.error("The application failed to handle an answer", e);
            }
        }
    }
}
