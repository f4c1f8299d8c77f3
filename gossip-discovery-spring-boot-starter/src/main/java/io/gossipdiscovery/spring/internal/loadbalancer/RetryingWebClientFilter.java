package io.gossipdiscovery.spring.internal.loadbalancer;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;

import reactor.core.publisher.Mono;

import java.util.List;

/** Adds {@link ConnectRetry} to {@code WebClient}, and reports cancelled calls. */
public class RetryingWebClientFilter extends ReactorLoadBalancerExchangeFilterFunction {
    private final CallHeaders.ForWebClient headers;
    private final @Nullable ConnectRetry connectRetry;

    /**
     * Creates the filter for all load-balanced clients of an application.
     *
     * @param connectRetry null if retries are disabled
     */
    public RetryingWebClientFilter(
            ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers,
            List<LoadBalancerClientRequestTransformer> transformers,
            CallHeaders.ForWebClient headers,
            @Nullable ConnectRetry connectRetry) {
        super(loadBalancers, transformers);
        this.headers = headers;
        this.connectRetry = connectRetry;
    }

    @Override
    public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
        return Mono.deferContextual(context -> send(headers.withMark(request, context), next));
    }

    private Mono<ClientResponse> send(ClientRequest request, ExchangeFunction next) {
        if (connectRetry == null) {
            return WebClientAttempt.of(List.of(), () -> super.filter(request, next));
        }
        // Do not retry a request with a body, because the body may be a stream that can be read
        // only once.
        boolean mayRepeat =
                ConnectRetry.isSafe(request.method().name())
                        && request.body() == BodyInserters.empty();
        return connectRetry.send(
                mayRepeat, tried -> WebClientAttempt.of(tried, () -> super.filter(request, next)));
    }
}
