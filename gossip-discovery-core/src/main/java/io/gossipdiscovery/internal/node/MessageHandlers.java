package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.callbacks.CallbackQueue;
import io.gossipdiscovery.internal.callbacks.SerialExecutor;
import io.gossipdiscovery.internal.callbacks.SubscriberQueue;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.QueryResponses;
import io.gossipdiscovery.messaging.UserEvent;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.Subscription;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Passes events, queries and responses from the event loop to the threads of the application. */
final class MessageHandlers implements SwimListener {
    /**
     * Maximum number of queries that may be waiting for responses. Further queries fail with an
     * exception.
     */
    static final int MAX_OPEN_QUERIES = 64;

    /**
     * Maximum number of queries that are either waiting for responses or still running the
     * application's callbacks. Further queries fail with an exception.
     */
    private static final int MAX_UNFINISHED_QUERIES = 2 * MAX_OPEN_QUERIES;

    private static final Logger log = BackgroundLog.getLogger(Node.class);

    private record Handler(Function<byte[], byte @Nullable []> function, CallbackQueue queue) {}

    private final NodeExecutors threads;
    private final BiConsumer<NodeId, Message.QueryResponse> sender;
    private final List<SubscriberQueue> eventQueues = new CopyOnWriteArrayList<>();
    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
    private final Map<Long, OpenQuery> openQueries = new ConcurrentHashMap<>();
    private final AtomicInteger unfinishedQueries = new AtomicInteger();

    /**
     * Creates a dispatcher with no subscribers or handlers.
     *
     * @param sender sends a response to the node that asked
     */
    MessageHandlers(NodeExecutors threads, BiConsumer<NodeId, Message.QueryResponse> sender) {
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
     * Registers the handler for queries with the given name. Each handler has its own queue, so a
     * slow handler does not delay the others.
     */
    Subscription respond(String name, Function<byte[], byte @Nullable []> function) {
        Handler handler = new Handler(function, new CallbackQueue(new SerialExecutor(threads.callbacks)));
        handlers.put(name, handler);
        return () -> handlers.remove(name, handler);
    }

    /**
     * Queues a received query for its handler. If the queue is full, the query is dropped, and the
     * sender reports this node as not having responded.
     */
    @Override
    public void queryReceived(NodeId origin, Message.Query query) {
        Handler handler = handlers.get(query.name());
        if (handler == null) {
            sender.accept(origin, new Message.QueryResponse(query.sequence(), null));
        } else if (!handler.queue.isFull()) {
            handler.queue.add(query.payload().length, () -> respond(origin, query, handler));
        }
    }

    private void respond(NodeId origin, Message.Query query, Handler handler) {
        byte[] payload = handler.function.apply(query.payload());
        if (payload != null) {
            Limits.checkMessage(query.name(), payload);
        }
        sender.accept(origin, new Message.QueryResponse(query.sequence(), payload));
    }

    /**
     * Prepares to receive the responses to a query of this node. The future completes when the
     * protocol calls {@link #queryEnded}.
     *
     * @param onResponse called for each response when it arrives
     * @throws IllegalStateException if there are too many queries
     */
    synchronized CompletableFuture<QueryResponses> expectResponses(
            long sequence, BiConsumer<NodeId, byte[]> onResponse) {
        if (openQueries.size() >= MAX_OPEN_QUERIES) {
            throw new IllegalStateException("More than " + MAX_OPEN_QUERIES + " queries wait for responses");
        }
        if (unfinishedQueries.get() >= MAX_UNFINISHED_QUERIES) {
            throw new IllegalStateException("The application is still handling the responses to earlier queries");
        }
        OpenQuery query = new OpenQuery(onResponse);
        openQueries.put(sequence, query);
        unfinishedQueries.incrementAndGet();
        return query.result;
    }

    @Override
    public void responseReceived(long sequence, NodeId member, byte @Nullable [] payload) {
        OpenQuery query = openQueries.get(sequence);
        if (query != null && payload != null) {
            query.responses.put(member, payload);
            query.callbacks = query.callbacks.thenRunAsync(() -> query.pass(member, payload), threads.futures);
        }
    }

    @Override
    public void queryEnded(long sequence, List<NodeId> missing) {
        end(sequence, query -> query.result.complete(new QueryResponses(query.responses, missing)));
    }

    /**
     * Cancels the future of a pending query. Used when the protocol has stopped and can no longer
     * complete it.
     */
    void cancel(long sequence) {
        end(sequence, query -> query.result.cancel(false));
    }

    void cancelAll() {
        openQueries.keySet().forEach(this::cancel);
    }

    private void end(long sequence, Consumer<OpenQuery> completion) {
        OpenQuery query = openQueries.remove(sequence);
        if (query != null) {
            CompletableFuture.runAsync(() -> completion.accept(query), threads.futures)
                    .runAfterBoth(query.callbacks, unfinishedQueries::decrementAndGet);
        }
    }

    /**
     * A query that this node has sent with {@code Messaging.query}, and that is still waiting for
     * responses.
     */
    private static final class OpenQuery {
        private final BiConsumer<NodeId, byte[]> onResponse;
        private final Map<NodeId, byte[]> responses = new LinkedHashMap<>();
        private final CompletableFuture<QueryResponses> result = new CompletableFuture<>();

        /** Completes when {@link #onResponse} has handled all responses so far. */
        private volatile CompletableFuture<Void> callbacks = CompletableFuture.completedFuture(null);

        private OpenQuery(BiConsumer<NodeId, byte[]> onResponse) {
            this.onResponse = onResponse;
        }

        private void pass(NodeId member, byte[] payload) {
            try {
                onResponse.accept(member, payload);
            } catch (Throwable e) { // code of the application may throw anything
                log.error("The application failed to handle a response", e);
            }
        }
    }
}
