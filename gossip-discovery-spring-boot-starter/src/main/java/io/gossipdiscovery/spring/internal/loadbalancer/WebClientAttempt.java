package io.gossipdiscovery.spring.internal.loadbalancer;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;
import reactor.core.publisher.Mono;

/**
 * The state of one attempt to send a {@code WebClient} request. It is stored in Reactor's context,
 * where the load balancer can find it.
 *
 * <p>It holds the retry, if the attempt is one. It also notifies the {@link CallReporter} if the
 * request is cancelled, because Spring Cloud does not report cancellations.
 */
final class WebClientAttempt {
    final @Nullable Retry retry;
    private volatile @Nullable Request<?> request;
    private volatile @Nullable CallReporter reporter;

    private WebClientAttempt(@Nullable Retry retry) {
        this.retry = retry;
    }

    /**
     * Wraps an HTTP exchange so that it runs with a new {@code WebClientAttempt} in its Reactor
     * context. If the exchange is cancelled, the call is reported as finished.
     *
     * @param retry null unless this is the built-in retry
     */
    static <T> Mono<T> of(@Nullable Retry retry, Supplier<Mono<T>> exchange) {
        return Mono.deferContextual(context -> {
            WebClientAttempt attempt = new WebClientAttempt(retry);
            return exchange.get()
                    .contextWrite(it -> it.put(WebClientAttempt.class, attempt))
                    .doOnCancel(() -> {
                        CallReporter told = attempt.reporter;
                        if (told != null) {
                            told.end(attempt.request, IncomingRequest.outcomeOfCancellation(context));
                        }
                    });
        });
    }

    /**
     * Called by the load balancer when it chooses an instance for this attempt. Stores the request
     * and the reporter to notify if the attempt is cancelled.
     */
    void chooses(Request<?> request, CallReporter reporter) {
        this.request = request;
        this.reporter = reporter;
    }
}
