package io.gossipdiscovery.spring.loadbalancer;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;

import reactor.core.publisher.Mono;

import java.util.List;

/** Retries {@code WebClient} requests that could not connect, using the {@link Resender}. */
public final class ResendingWebClientFilter extends ReactorLoadBalancerExchangeFilterFunction {
    private final Resender resender;

    public ResendingWebClientFilter(
            ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers,
            List<LoadBalancerClientRequestTransformer> transformers,
            Resender resender) {
        super(loadBalancers, transformers);
        this.resender = resender;
    }

    @Override
    public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
        Mono<ClientResponse> attempt = Mono.defer(() -> super.filter(request, next));
        return resender.send(attempt, attempt);
    }
}
