package io.gossipdiscovery.platform.shop;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.HttpMethod;
import org.springframework.web.client.RestClient;

/**
 * Sends the same calls on each route until it is stopped. A round begins on time even if earlier
 * calls still wait for their answers, as the requests of independent users do.
 */
final class Load {
    private final Map<Route, RestClient> clients;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService callers = Executors.newCachedThreadPool();
    private final AtomicInteger nextRound = new AtomicInteger();
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();

    Load(Map<Route, RestClient> clients, int pauseMillis) {
        this.clients = clients;
        timer.scheduleWithFixedDelay(this::beginRound, 0, pauseMillis, TimeUnit.MILLISECONDS);
    }

    int nextRound() {
        return nextRound.get();
    }

    List<Call> calls() {
        return List.copyOf(calls);
    }

    void stop() throws InterruptedException {
        for (ExecutorService executor : List.of(timer, callers)) {
            executor.shutdown();
            if (!executor.awaitTermination(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("A call has outlasted its timeouts");
            }
        }
    }

    private void beginRound() {
        int round = nextRound.getAndIncrement();
        clients.forEach((route, client) -> {
            for (HttpMethod method : List.of(HttpMethod.GET, HttpMethod.POST)) {
                callers.execute(() -> calls.add(call(round, route, client, method)));
            }
        });
    }

    private static Call call(int round, Route route, RestClient client, HttpMethod method) {
        long start = System.nanoTime();
        try {
            RestClient.RequestBodySpec request =
                    client.method(method).uri("/work?close={close}", route == Route.NEW_CONNECTIONS);
            if (method.equals(HttpMethod.POST)) {
                request.body("an order");
            }
            String instance = request.retrieve().requiredBody(String.class);
            return new Call(round, route, method.name(), false, instance, millisSince(start));
        } catch (RuntimeException e) {
            String error = NestedExceptionUtils.getMostSpecificCause(e).toString();
            return new Call(round, route, method.name(), true, error, millisSince(start));
        }
    }

    private static long millisSince(long startNanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }
}
