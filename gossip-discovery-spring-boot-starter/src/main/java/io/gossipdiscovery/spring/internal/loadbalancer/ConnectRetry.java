package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.routing.Target;

import org.jspecify.annotations.Nullable;

import reactor.core.publisher.Mono;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Sends a safe request once more if the client could not connect. Thread-safe.
 *
 * <p>A failed connection does not prove that the request was not sent. A client opens further
 * connections by itself, for a redirect or for a retry of its own. So other requests are not
 * repeated.
 */
public final class ConnectRetry {
    /** Methods that change nothing (RFC 9110, section 9.2.1). */
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    /**
     * The address at which the first attempt failed. It is set only while this thread runs the
     * retry.
     */
    private static final ThreadLocal<Target> FAILED = new ThreadLocal<>();

    private final Map<Throwable, Target> failedConnections =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** An attempt to send a request and receive the response. */
    interface Attempt<T, E extends Exception> {
        T run() throws E;
    }

    static boolean isSafe(String method) {
        return SAFE_METHODS.contains(method);
    }

    /** Returns what the load balancer should avoid, or null if this thread makes no retry. */
    static @Nullable Target failedTarget() {
        return FAILED.get();
    }

    /** Marks the exception of an attempt that could not connect. */
    void addFailedConnection(Throwable failure, Target target) {
        failedConnections.put(failure, target);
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
        Target failed;
        try {
            return first.run();
        } catch (Exception e) {
            failed = failedConnections.remove(e);
            if (failed == null || !mayRepeat) {
                throw e;
            }
        }
        FAILED.set(failed);
        try {
            return send(false, second, second);
        } finally {
            FAILED.remove();
        }
    }

    /**
     * Sends a request of a reactive client, and retries it once if it could not connect and may be
     * repeated.
     *
     * @param attempt makes an attempt that avoids the given instances
     */
    <T> Mono<T> send(boolean mayRepeat, Function<List<Target>, Mono<T>> attempt) {
        return attempt.apply(List.of())
                .onErrorResume(
                        e -> {
                            Target failed = failedConnections.remove(e);
                            return failed == null || !mayRepeat
                                    ? Mono.error(e)
                                    : send(false, none -> attempt.apply(List.of(failed)));
                        });
    }
}
