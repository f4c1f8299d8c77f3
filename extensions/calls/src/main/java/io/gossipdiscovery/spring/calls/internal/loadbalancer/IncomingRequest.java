package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Outcome;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Whether the client of the request that the application is serving has disconnected. The Reactor context carries
 * this object to the calls that the request causes.
 */
public final class IncomingRequest {

    private volatile boolean hasHungUp;

    /**
     * Determines why a call was cancelled: either a time limiter fired, or the client of the
     * incoming request disconnected.
     */
    static Outcome outcomeOfCancellation(ContextView context) {
        IncomingRequest request = context.getOrDefault(IncomingRequest.class, null);
        return request != null && request.hasHungUp ? Outcome.ABANDONED : Outcome.CANCELLED;
    }

    /**
     * Records whether the client of a WebFlux request disconnects. The server signals a
     * disconnect by cancelling the request. This filter runs first, so that it cannot mistake a cancellation by another
     * filter for a disconnect.
     */
    public static final class WebFluxFilter implements WebFilter, Ordered, AopInfrastructureBean {

        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            IncomingRequest incoming = new IncomingRequest();
            return chain.filter(exchange)
                    .contextWrite(context -> context.put(IncomingRequest.class, incoming))
                    .doOnCancel(() -> incoming.hasHungUp = true);
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }
    }
}
