package io.gossipdiscovery.spring.internal.loadbalancer;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import reactor.core.publisher.Mono;

/**
 * Retries a GET, HEAD or OPTIONS request of an HTTP client once, as {@link Retry} allows.
 * Thread-safe.
 *
 * <p>Other methods are not retried, because the request may already have been sent. Even a refused
 * connection could be a second one, which the client opened for a redirect or for its own retry.
 */
public final class ClientRetry {
    /** Methods that change nothing (RFC 9110, section 9.2.1). */
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    /** The retry for which this thread is about to choose an instance. */
    private static final ThreadLocal<@Nullable Retry> CURRENT = new ThreadLocal<>();

    private final Map<Throwable, @Nullable Retry> allowed = Collections.synchronizedMap(new WeakHashMap<>());

    private final Predicate<String> services;

    /** Creates the retry for the services whose names match. */
    public ClientRetry(Predicate<String> services) {
        this.services = services;
    }

    /** Returns whether calls to a service may be retried, by clients and gateways alike. */
    boolean appliesTo(String service) {
        return services.test(service);
    }

    /** An attempt to send a request and receive the response. */
    interface Attempt<T, E extends Exception> {
        T run() throws E;
    }

    static boolean isSafe(String method) {
        return SAFE_METHODS.contains(method);
    }

    /**
     * Returns the retry for which this thread is choosing an instance, or null for a first attempt.
     */
    static @Nullable Retry current() {
        return CURRENT.get();
    }

    /**
     * Asks a load balancer for an instance, and lets it find the retry as the {@linkplain #current
     * current} one.
     */
    static <T> T choose(@Nullable Retry retry, Supplier<T> choice) {
        CURRENT.set(retry);
        try {
            return choice.get();
        } finally {
            CURRENT.remove();
        }
    }

    /** Abandons this thread's retry, if it has one, unless it accepts the chosen instance. */
    static void checkChoice(@Nullable ServiceInstance chosen) {
        Retry retry = CURRENT.get();
        CURRENT.remove(); // The calls that an interceptor makes are not part of the retry.
        checkChoice(retry, chosen);
    }

    static void checkChoice(@Nullable Retry retry, @Nullable ServiceInstance chosen) {
        if (retry != null && !retry.accepts(chosen)) {
            throw new AbandonedException();
        }
    }

    /** Ends a retry before it is sent. The application gets the failure of the first attempt. */
    @SuppressWarnings("serial")
    private static final class AbandonedException extends RuntimeException {}

    /** Remembers which retry an exception allows, if any. */
    void allow(Throwable failure, @Nullable Retry retry) {
        allowed.put(failure, retry);
    }

    /**
     * Runs {@code first}. If its failure allows a retry and the request may be repeated, runs
     * {@code second}.
     *
     * <p>Calls can be nested, for example when an interceptor fetches a token. A failure of the
     * inner call must not cause a retry of the outer call, so each exception is removed from {@link
     * #allowed} before it is rethrown.
     */
    <T, E extends Exception> T send(boolean mayRepeat, Attempt<T, E> first, Attempt<T, E> second) throws E {
        try {
            return first.run();
        } catch (Exception e) {
            Retry retry = allowed.remove(e);
            if (retry == null || !mayRepeat) {
                throw e;
            }
            CURRENT.set(retry);
            try {
                return send(false, second, second);
            } catch (AbandonedException abandoned) {
                throw e;
            } finally {
                CURRENT.remove();
            }
        }
    }

    /**
     * Sends a request for a reactive HTTP client. If its failure allows a retry and {@code
     * mayRepeat} is true, the request is retried once.
     *
     * @param attempt sends the request once. Its argument is null for the first attempt
     */
    <T> Mono<T> send(boolean mayRepeat, Function<@Nullable Retry, Mono<T>> attempt) {
        return attempt.apply(null).onErrorResume(e -> {
            Retry retry = allowed.remove(e);
            return retry == null || !mayRepeat
                    ? Mono.error(e)
                    : send(false, none -> attempt.apply(retry)).onErrorMap(AbandonedException.class, abandoned -> e);
        });
    }
}
