package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Outcome;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Holds what the load balancer needs to know about the request that a WebFlux application is
 * serving. This object is stored in the Reactor context, where the outgoing calls made for that
 * request can read it.
 */
public final class IncomingRequest {
    private volatile boolean hasHungUp;

    private IncomingRequest() {}

    /**
     * Determines why a call was cancelled: either a time limiter fired, or the client of the
     * incoming request disconnected.
     */
    static Outcome outcomeOfCancellation(ContextView context) {
        IncomingRequest request = context.getOrDefault(IncomingRequest.class, null);
        return request != null && request.hasHungUp ? Outcome.ABANDONED : Outcome.CANCELLED;
    }

    /**
     * Puts an {@link IncomingRequest} into the Reactor context of each request, and records whether
     * the client disconnects. The server signals a disconnect by cancelling the request. This
     * filter runs first, so that it cannot mistake a cancellation by another filter for a
     * disconnect.
     */
    public static final class Filter implements WebFilter, Ordered {
        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            IncomingRequest request = new IncomingRequest();

            return chain.filter(exchange)
                    .contextWrite(context -> context.put(IncomingRequest.class, request))
                    .doOnCancel(() -> request.hasHungUp = true);
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
