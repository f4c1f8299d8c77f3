package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.model.Subscription;

import reactor.core.publisher.Mono;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/**
 * Sends a safe request once more if the client could not connect. Thread-safe.
 *
 * <p>A failed connection does not prove that the request was not sent. A client opens further
 * connections by itself, for a redirect or for a retry of its own. So other requests are not
 * repeated.
 */
public final class Resender {
    /** Methods that change nothing (RFC 9110, section 9.2.1). */
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private final Map<Throwable, Supplier<Subscription>> failedConnections =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** An attempt to send a request and receive the response. */
    interface Attempt<T, E extends Exception> {
        T run() throws E;
    }

    static boolean isSafe(String method) {
        return SAFE_METHODS.contains(method);
    }

    /**
     * Marks the exception of an attempt that could not connect.
     *
     * @param avoid keeps the second attempt away from the failed instance, until its result is
     *     closed
     */
    void addFailedConnection(Throwable failure, Supplier<Subscription> avoid) {
        failedConnections.put(failure, avoid);
    }

    /**
     * Runs {@code first}. If that attempt could not connect and the request may be repeated, runs
     * {@code second}.
     *
     * <p>Always removes the mark from the exception. Otherwise an enclosing call, whose filter has
     * made this one, would be repeated.
     */
    <T, E extends Exception> T send(boolean mayRepeat, Attempt<T, E> first, Attempt<T, E> second)
            throws E {
        Supplier<Subscription> avoid;
        try {
            return first.run();
        } catch (Exception e) {
            avoid = failedConnections.remove(e);
            if (avoid == null || !mayRepeat) {
                throw e;
            }
        }
        Subscription avoided = avoid.get();
        try {
            return send(false, second, second);
        } finally {
            avoided.close();
        }
    }

    /** Does the same for an attempt that starts with each subscription. */
    <T> Mono<T> send(boolean mayRepeat, Mono<T> attempt) {
        return attempt.onErrorResume(
                e -> {
                    Supplier<Subscription> avoid = failedConnections.remove(e);
                    return avoid == null || !mayRepeat
                            ? Mono.error(e)
                            : Mono.using(
                                    avoid::get,
                                    avoided -> send(false, attempt),
                                    Subscription::close);
                });
    }
}
