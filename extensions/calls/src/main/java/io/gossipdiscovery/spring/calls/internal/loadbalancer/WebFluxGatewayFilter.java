package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.spring.calls.internal.loadbalancer.GatewayAttempts.Attempt;
import io.gossipdiscovery.spring.internal.loadbalancer.ClientExceptions;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.ReactiveLoadBalancerClientFilter;
import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A filter for Spring Cloud Gateway on WebFlux. It tells the load balancer when a call is
 * cancelled.
 */
public final class WebFluxGatewayFilter implements GlobalFilter, Ordered, AopInfrastructureBean {

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        Attempt attempt = GatewayAttempts.latest(exchange.getAttributes());
        if (attempt == null) {
            return chain.filter(exchange);
        }
        Upload upload = new Upload(exchange.getRequest());
        return Mono.deferContextual(context -> chain.filter(
                        upload.hasBody() ? exchange.mutate().request(upload).build() : exchange)
                .doOnCancel(() -> end(
                        attempt, upload.isRunning ? Outcome.ABANDONED : IncomingRequest.outcomeOfCancellation(context)))
                .doOnError(e -> {
                    if (upload.isRunning && ClientExceptions.outcomeOf(e) == Outcome.TIMEOUT) {
                        end(attempt, Outcome.ABANDONED);
                    }
                }));
    }

    private static void end(Attempt attempt, Outcome outcome) {
        attempt.service().end(attempt.request(), outcome);
    }

    /**
     * Tracks whether the request body is still being uploaded. If a call times out during the
     * upload, the gateway's client may be at fault rather than the instance.
     */
    private static final class Upload extends ServerHttpRequestDecorator {
        volatile boolean isRunning;

        Upload(ServerHttpRequest request) {
            super(request);
        }

        boolean hasBody() {
            return getHeaders().getContentLength() > 0 || getHeaders().getFirst(HttpHeaders.TRANSFER_ENCODING) != null;
        }

        @Override
        public Flux<DataBuffer> getBody() {
            return super.getBody().doOnSubscribe(any -> isRunning = true).doOnComplete(() -> isRunning = false);
        }
    }

    /** Runs directly after the load balancer. */
    @Override
    public int getOrder() {
        return ReactiveLoadBalancerClientFilter.LOAD_BALANCER_CLIENT_FILTER_ORDER + 1;
    }
}
