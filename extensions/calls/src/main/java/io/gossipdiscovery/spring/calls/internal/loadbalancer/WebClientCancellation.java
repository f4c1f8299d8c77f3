package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerRetryPolicy;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.client.loadbalancer.reactive.RetryableLoadBalancerExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Reports the cancellation of a {@code WebClient} call, which Spring Cloud does not report. The nested classes extend
 * Spring's two load-balancing filters. They put an object of this class into the Reactor context of each call, where
 * the load balancer finds it.
 */
public final class WebClientCancellation {

    private volatile Consumer<Outcome> listener = outcome -> {};

    private WebClientCancellation() {}

    /** Lets a service learn of a cancellation, if the context is that of a {@code WebClient} call. */
    static void reportTo(CalledService service, Request<?> request, ContextView context) {
        WebClientCancellation cancellation = context.getOrDefault(WebClientCancellation.class, null);
        if (cancellation != null) {
            cancellation.listener = outcome -> service.end(request, outcome);
        }
    }

    private static Mono<ClientResponse> watch(Supplier<Mono<ClientResponse>> exchange) {
        return Mono.deferContextual(context -> {
            WebClientCancellation cancellation = new WebClientCancellation();
            return exchange.get()
                    .contextWrite(it -> it.put(WebClientCancellation.class, cancellation))
                    .doOnCancel(() -> cancellation.listener.accept(IncomingRequest.outcomeOfCancellation(context)));
        });
    }

    /** Replaces Spring's default filter. */
    public static class Filter extends ReactorLoadBalancerExchangeFilterFunction {

        public Filter(
                ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers,
                List<LoadBalancerClientRequestTransformer> transformers) {
            super(loadBalancers, transformers);
        }

        @Override
        public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
            return watch(() -> super.filter(request, next));
        }
    }

    /** Replaces Spring's filter if the application has enabled Spring's retry. */
    public static class RetryableFilter extends RetryableLoadBalancerExchangeFilterFunction {

        public RetryableFilter(
                LoadBalancerRetryPolicy.Factory policies,
                ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers,
                List<LoadBalancerClientRequestTransformer> transformers) {
            super(policies, loadBalancers, transformers);
        }

        @Override
        public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
            return watch(() -> super.filter(request, next));
        }
    }
}
