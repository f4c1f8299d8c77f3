package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Target;

import org.jspecify.annotations.Nullable;

import reactor.core.publisher.Mono;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Retries a GET, HEAD or OPTIONS request once if the client could not connect. Thread-safe.
 *
 * <p>Other methods are not retried, because the request may already have been sent. The failed
 * connection could be a second one, which the client opened for a redirect or for its own retry.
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

    /**
     * Returns the address at which the first attempt failed, so that the load balancer can avoid
     * it. Returns null unless this thread is running a retry.
     */
    static @Nullable Target failedTarget() {
        return FAILED.get();
    }

    /**
     * Remembers that an exception was caused by a failed connection to {@code target}, which makes
     * the request eligible for a retry.
     */
    void addFailedConnection(Throwable failure, Target target) {
        failedConnections.put(failure, target);
    }

    /**
     * Runs {@code first}. If that attempt could not connect and the request may be repeated, runs
     * {@code second}.
     *
     * <p>Calls can be nested, for example when an interceptor fetches a token. A failure of the
     * inner call must not cause a retry of the outer call, so each exception is removed from {@link
     * #failedConnections} before it is rethrown.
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
     * Sends a request for a reactive HTTP client. If the client cannot connect and {@code
     * mayRepeat} is true, the request is retried once.
     *
     * @param attempt sends the request once, avoiding the instances in the list that it receives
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
