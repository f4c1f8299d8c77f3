package io.gossipdiscovery.spring.internal.loadbalancer;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_LOADBALANCER_RESPONSE_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_REQUEST_URL_ATTR;

import io.gossipdiscovery.spring.internal.loadbalancer.GatewayAttempts.Attempt;
import io.micrometer.observation.Observation;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.CompletionContext.Status;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycleValidator;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties.StickySession;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.NettyRoutingFilter;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.core.NativeDetector;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Makes Spring Cloud Gateway on WebFlux retry on another instance as {@link Retry} allows. The
 * retry is added by a proxy around the {@link NettyRoutingFilter}. A separate retry filter could
 * not be placed last in the chain, so each retry would run the filters after it again.
 *
 * <p>The routing filter reads the request body only once it is connected. If it cannot connect,
 * nothing has been sent, so the request can be retried whatever its HTTP method.
 */
public final class RetryingWebFluxGateway implements BeanPostProcessor {
    private static final GatewayFilterChain END = exchange -> Mono.empty();

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        // Wrap only the exact class, because a subclass may send requests differently. Skip native
        // images, which cannot define a proxy class.
        boolean isKnown = bean instanceof NettyRoutingFilter
                && AopProxyUtils.ultimateTargetClass(bean) == NettyRoutingFilter.class;
        if (!isKnown || NativeDetector.inNativeImage()) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true); // applications may inject the concrete class
        proxy.addAdvice((MethodInterceptor) call -> call.getMethod().getName().equals("filter")
                        && call.getArguments()[0] instanceof ServerWebExchange exchange
                        && call.getArguments()[1] instanceof GatewayFilterChain chain
                ? send((GlobalFilter) bean, exchange, chain)
                : call.proceed());
        return proxy.getProxy();
    }

    private static Mono<Void> send(GlobalFilter sender, ServerWebExchange exchange, GatewayFilterChain chain) {
        URI url = exchange.getRequiredAttribute(GATEWAY_REQUEST_URL_ATTR);
        Attempt first = GatewayAttempts.to(url, exchange.getAttributes());
        if (first == null) {
            return sender.filter(exchange, chain);
        }
        WatchedRequest request = new WatchedRequest(exchange.getRequest());
        return sender.filter(exchange.mutate().request(request).build(), END)
                .onErrorResume(e -> {
                    Retry retry = first.retryAfter(e, request.getHeaders());
                    if (retry == null
                            || !request.mayRepeat(retry)
                            || retry.wasConnected() && hasRetryFilter(exchange)) {
                        return Mono.error(e);
                    }
                    first.reporter().failed(first.request(), e);
                    return first.chooseFor(retry)
                            .switchIfEmpty(Mono.error(e))
                            .doOnNext(next -> reportRetry(first, e, next, exchange))
                            .flatMap(next -> sender.filter(moveTo(next, first, exchange), END));
                })
                .then(Mono.defer(() -> chain.filter(exchange)));
    }

    /** The Retry filter is anonymous and may be wrapped, so only its description identifies it. */
    private static boolean hasRetryFilter(ServerWebExchange exchange) {
        Route route = exchange.getRequiredAttribute(ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR);
        return route.getFilters().toString().contains("[Retry ");
    }

    /** Notifies the load balancer's lifecycle listeners of the failed attempt and the new one. */
    @SuppressWarnings({"rawtypes", "unchecked"})
    private static void reportRetry(
            Attempt first, Throwable failure, ServiceInstance next, ServerWebExchange exchange) {
        // Stop the first attempt's observation, because the retry starts a new one and the gateway
        // stops only the last.
        if (exchange.getAttributes().remove(ServerWebExchangeUtils.GATEWAY_OBSERVATION_ATTR)
                instanceof Observation observation) {
            observation.error(failure).stop();
        }
        Set<LoadBalancerLifecycle> listeners = LoadBalancerLifecycleValidator.getSupportedLifecycleProcessors(
                first.loadBalancers().getInstances(first.service(), LoadBalancerLifecycle.class),
                RequestDataContext.class,
                ResponseData.class,
                ServiceInstance.class);
        Response<ServiceInstance> failed = new DefaultResponse(first.instance());
        listeners.forEach(
                it -> it.onComplete(new CompletionContext<>(Status.FAILED, failure, first.request(), failed)));
        listeners.forEach(it -> it.onStart(first.request()));
        listeners.forEach(it -> it.onStartRequest(first.request(), new DefaultResponse(next)));
    }

    /**
     * Points the exchange at the next instance by updating its URL, load balancer response and
     * sticky session cookie.
     */
    private static ServerWebExchange moveTo(ServiceInstance next, Attempt first, ServerWebExchange exchange) {
        ServerWebExchangeUtils.reset(exchange);
        URI url = exchange.getRequiredAttribute(GATEWAY_REQUEST_URL_ATTR);
        exchange.getAttributes().put(GATEWAY_REQUEST_URL_ATTR, GatewayAttempts.urlAt(next, url));
        exchange.getAttributes().put(GATEWAY_LOADBALANCER_RESPONSE_ATTR, new DefaultResponse(next));
        StickySession sticky = Objects.requireNonNull(first.loadBalancers().getProperties(first.service()))
                .getStickySession();
        if (!sticky.isAddServiceInstanceCookie()) {
            return exchange;
        }
        String name = sticky.getInstanceIdCookieName() + "=";
        List<String> cookies =
                new ArrayList<>(exchange.getRequest().getHeaders().getOrEmpty(HttpHeaders.COOKIE));
        int added = cookies.lastIndexOf(name + first.instance().getInstanceId());
        if (added < 0) {
            return exchange;
        }
        cookies.set(added, name + next.getInstanceId());
        return exchange.mutate()
                .request(it -> it.headers(all -> all.put(HttpHeaders.COOKIE, cookies)))
                .build();
    }

    /**
     * Tracks whether the first attempt has consumed the request body, which can be read only once.
     */
    private static final class WatchedRequest extends ServerHttpRequestDecorator {
        private volatile boolean isAskedFor;
        private volatile boolean isRead;
        private volatile boolean hasBytes;
        private volatile boolean hasEnded;

        WatchedRequest(ServerHttpRequest request) {
            super(request);
        }

        @Override
        public Flux<DataBuffer> getBody() {
            isAskedFor = true;
            return super.getBody()
                    .doOnSubscribe(subscription -> isRead = true)
                    .doOnNext(bytes -> hasBytes = true)
                    .doOnComplete(() -> hasEnded = true);
        }

        boolean mayRepeat(Retry retry) {
            boolean isBodyIntact = !isRead || hasEnded && !hasBytes;
            // After a timeout, a connection that is just being opened may still send the request.
            boolean isUnsent = !isAskedFor && !retry.wasConnected();
            return isUnsent || ClientRetry.isSafe(getMethod().name()) && isBodyIntact;
        }
    }
}
