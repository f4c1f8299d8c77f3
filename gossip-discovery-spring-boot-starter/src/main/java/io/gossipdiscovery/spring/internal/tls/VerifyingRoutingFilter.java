package io.gossipdiscovery.spring.internal.tls;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.gateway.config.HttpClientProperties;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.NettyRoutingFilter;
import org.springframework.cloud.gateway.filter.headers.HttpHeadersFilter;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.web.server.ServerWebExchange;

import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The last step of the WebFlux gateway. Not final, because the second attempt makes a proxy. */
public class VerifyingRoutingFilter extends NettyRoutingFilter {
    private final Function<String, NettyRoutingFilter> byService;

    VerifyingRoutingFilter(
            HttpClient client,
            ObjectProvider<List<HttpHeadersFilter>> headerFilters,
            HttpClientProperties properties,
            ServiceCertificates certificates) {
        super(client, headerFilters, properties);
        this.byService =
                certificates.perService(
                        tls ->
                                new NettyRoutingFilter(
                                        ReactorTls.apply(tls, client), headerFilters, properties));
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        URI url = exchange.getRequiredAttribute(GATEWAY_REQUEST_URL_ATTR);
        MaskedHost host = MaskedHost.parse(url.getHost());
        if (host == null) {
            return super.filter(exchange, chain);
        }
        // The filter reads the URL at once. If the real one stayed, a retry would go unchecked.
        exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, host.unmask(url));
        try {
            return byService.apply(host.service()).filter(exchange, chain);
        } finally {
            exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, url);
        }
    }

    /** Replaces the gateway's filter, and refuses routes that do not use it. */
    record Installer(ListableBeanFactory beans) implements BeanPostProcessor {
        @Override
        @SuppressWarnings("unchecked")
        public Object postProcessBeforeInitialization(Object bean, String name) {
            if (!(bean instanceof NettyRoutingFilter)) {
                return bean;
            }
            if (bean.getClass() != NettyRoutingFilter.class) {
                throw ServiceCertificates.refusal(
                        "the bean '" + name + "' is its own routing filter, which checks no names",
                        "Remove it, and change the gateway's client with an HttpClientCustomizer.");
            }
            beans.getBeanProvider(GatewayProperties.class)
                    .ifAvailable(it -> it.getRoutes().forEach(Installer::refuseWebSocket));
            return new VerifyingRoutingFilter(
                    (HttpClient) field(bean, "httpClient"),
                    (ObjectProvider<List<HttpHeadersFilter>>) field(bean, "headersFiltersProvider"),
                    (HttpClientProperties) field(bean, "properties"),
                    beans.getBean(ServiceCertificates.class));
        }

        private static Object field(Object bean, String name) {
            return Objects.requireNonNull(new DirectFieldAccessor(bean).getPropertyValue(name));
        }

        private static void refuseWebSocket(RouteDefinition route) {
            if (String.valueOf(route.getUri()).startsWith("lb:ws")) {
                throw ServiceCertificates.refusal(
                        "the route to " + route.getUri() + " uses WebSocket, which checks no names",
                        "Give the route a fixed wss:// address, or move it to another gateway.");
            }
        }
    }
}
