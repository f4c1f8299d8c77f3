package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.routing.Target;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;

import reactor.core.publisher.Mono;

import java.util.List;
import java.util.function.Supplier;

/**
 * Links one {@code WebClient} attempt to the load balancer through Reactor's context. It tells the
 * balancer which instances to avoid, and tells the {@link CallReporter} about a cancellation, which
 * Spring does not report.
 */
final class WebClientAttempt {
    private final List<Target> tried;
    private volatile @Nullable Request<?> request;
    private volatile @Nullable CallReporter reporter;

    private WebClientAttempt(List<Target> tried) {
        this.tried = tried;
    }

    /** Returns an exchange that avoids the given instances, and reports if it is cancelled. */
    static <T> Mono<T> of(List<Target> tried, Supplier<Mono<T>> exchange) {
        return Mono.deferContextual(
                context -> {
                    WebClientAttempt attempt = new WebClientAttempt(tried);
                    return exchange.get()
                            .contextWrite(it -> it.put(WebClientAttempt.class, attempt))
                            .doOnCancel(
                                    () -> {
                                        CallReporter told = attempt.reporter;
                                        if (told != null) {
                                            told.end(
                                                    attempt.request,
                                                    IncomingRequest.outcomeOfCancellation(context));
                                        }
                                    });
                });
    }

    List<Target> tried() {
        return tried;
    }

    /**
     * Remembers the load balancer request and its reporter, so that a later cancellation can be
     * reported.
     */
    void chooses(Request<?> request, CallReporter reporter) {
        this.request = request;
        this.reporter = reporter;
    }
}
