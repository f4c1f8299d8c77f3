package io.gossipdiscovery.spring.verifiednames;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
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

import reactor.netty.http.client.HttpClient;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Verifies the service name in the server's certificate for load-balanced requests of the WebFlux
 * gateway. It intercepts the gateway's routing filter, which still sends the requests that are not
 * load-balanced.
 *
 * @param byService returns the routing filter whose client accepts only the given service
 */
record VerifyingRoutingFilter(Function<String, NettyRoutingFilter> byService)
        implements MethodInterceptor {

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        if (!call.getMethod().getName().equals("filter")
                || !(call.getArguments()[0] instanceof ServerWebExchange exchange)
                || !(call.getArguments()[1] instanceof GatewayFilterChain chain)) {
            return call.proceed();
        }
        URI url = exchange.getRequiredAttribute(GATEWAY_REQUEST_URL_ATTR);
        MaskedHost host = MaskedHost.parse(url.getHost());
        if (host == null) {
            return call.proceed();
        }
        // The load balancer has replaced the URL's host with a placeholder that carries the service
        // name to verify. The routing filter needs the real host, so set it temporarily. Restore
        // the placeholder afterwards, because a retry would otherwise skip the verification.
        exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, host.unmask(url));
        try {
            return byService.apply(host.service()).filter(exchange, chain);
        } finally {
            exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, url);
        }
    }

    /**
     * Proxies the gateway's routing filter, and rejects load-balanced WebSocket routes because they
     * would bypass it.
     */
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
            HttpClient client = (HttpClient) field(bean, "httpClient");
            var headers =
                    (ObjectProvider<List<HttpHeadersFilter>>) field(bean, "headersFiltersProvider");
            var properties = (HttpClientProperties) field(bean, "properties");
            Function<ServiceTls, NettyRoutingFilter> newFilter =
                    tls ->
                            new NettyRoutingFilter(
                                    ReactorTls.apply(tls, client), headers, properties);
            ProxyFactory proxy = new ProxyFactory(bean);
            proxy.setProxyTargetClass(true); // applications may inject the concrete class
            proxy.addAdvice(
                    new VerifyingRoutingFilter(
                            beans.getBean(ServiceCertificates.class).perService(newFilter)));
            return proxy.getProxy();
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
