package io.gossipdiscovery.spring.loadbalancer;

import reactor.core.publisher.Mono;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Retries a request once on another instance if the client could not connect.
 *
 * <p>The request was never sent, so the retry is safe for every HTTP method. A request that was
 * sent is never repeated. Thread-safe.
 */
public final class Resender {
    private final Set<Throwable> unsent =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** An attempt to send a request and receive the response. */
    public interface Attempt<T, E extends Exception> {
        T run() throws E;
    }

    /** Marks the exception as thrown before the request was sent, so that a retry is safe. */
    void addUnsent(Throwable failure) {
        unsent.add(failure);
    }

    /**
     * Sends a request by running {@code first}. If that attempt could not connect, so that the
     * request was never sent, runs {@code second} as the only retry.
     */
    public <T, E extends Exception> T send(Attempt<T, E> first, Attempt<T, E> second) throws E {
        try {
            return first.run();
        } catch (Exception e) {
            if (!unsent.remove(e)) {
                throw e;
            }
        }
        try {
            return second.run();
        } catch (Exception e) {
            unsent.remove(e); // keeps an enclosing send() from retrying again
            throw e;
        }
    }

    /**
     * Runs {@code first}, and falls back to {@code second} only if the request could not be sent.
     * That retry is safe, because no server has received the request.
     */
    public <T> Mono<T> send(Mono<T> first, Mono<T> second) {
        return first.onErrorResume(unsent::remove, e -> second.doOnError(unsent::remove));
    }
}
