package io.gossipdiscovery.spring.loadbalancer;

import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.RouteToRequestUrlFilter;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;

import reactor.core.publisher.Mono;

/** Retries Spring Cloud Gateway (WebFlux) requests that could not connect. */
public final class ResendingGatewayFilter implements GlobalFilter, Ordered {
    private final Resender resender;

    public ResendingGatewayFilter(Resender resender) {
        this.resender = resender;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        return resender.send(
                chain.filter(exchange),
                Mono.defer(
                        () -> {
                            ServerWebExchangeUtils.reset(exchange);
                            return chain.filter(exchange);
                        }));
    }

    /** Runs after the filters of the route, and before the ones that choose the instance. */
    @Override
    public int getOrder() {
        return RouteToRequestUrlFilter.ROUTE_TO_URL_FILTER_ORDER - 1;
    }
}
