package io.gossipdiscovery.spring.internal.loadbalancer;

import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerRetryPolicy;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.RetryableLoadBalancerExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import reactor.core.publisher.Mono;

/**
 * Extends Spring Cloud LoadBalancer's retry filter for {@code WebClient}, so that the load balancer
 * is told when a request is cancelled. Spring Cloud itself does not report cancellations.
 */
public class SpringRetryWebClientFilter extends RetryableLoadBalancerExchangeFilterFunction {
    private final CallHeaders.ForWebClient headers;

    public SpringRetryWebClientFilter(
            LoadBalancerRetryPolicy.Factory policies,
            ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers,
            List<LoadBalancerClientRequestTransformer> transformers,
            CallHeaders.ForWebClient headers) {
        super(policies, loadBalancers, transformers);
        this.headers = headers;
    }

    @Override
    public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
        return Mono.deferContextual(context ->
                WebClientAttempt.of(null, () -> super.filter(headers.withLaneHeader(request, context), next)));
    }
}
