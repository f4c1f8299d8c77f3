package io.gossipdiscovery.spring.internal.loadbalancer;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.client.loadbalancer.reactive.ReactorLoadBalancerExchangeFilterFunction;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import reactor.core.publisher.Mono;

/** Adds {@link ClientRetry} to {@code WebClient}, and reports cancelled calls. */
public class RetryingWebClientFilter extends ReactorLoadBalancerExchangeFilterFunction {
    private final CallHeaders.ForWebClient headers;
    private final @Nullable ClientRetry clientRetry;

    /**
     * Creates the filter for all load-balanced clients of an application.
     *
     * @param clientRetry null if retries are disabled
     */
    public RetryingWebClientFilter(
            ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers,
            List<LoadBalancerClientRequestTransformer> transformers,
            CallHeaders.ForWebClient headers,
            @Nullable ClientRetry clientRetry) {
        super(loadBalancers, transformers);
        this.headers = headers;
        this.clientRetry = clientRetry;
    }

    @Override
    public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
        return Mono.deferContextual(context -> send(headers.withLaneHeader(request, context), next));
    }

    @Override
    protected Mono<Response<ServiceInstance>> choose(String service, Request<RequestDataContext> request) {
        return Mono.deferContextual(context -> {
            Retry retry = context.get(WebClientAttempt.class).retry;
            return ClientRetry.choose(retry, () -> super.choose(service, request))
                    .doOnNext(it -> ClientRetry.checkChoice(retry, it.getServer()));
        });
    }

    private Mono<ClientResponse> send(ClientRequest request, ExchangeFunction next) {
        if (clientRetry == null) {
            return WebClientAttempt.of(null, () -> super.filter(request, next));
        }
        // Do not retry a request with a body, because the body may be a stream that can be read
        // only once.
        boolean mayRepeat = ClientRetry.isSafe(request.method().name()) && request.body() == BodyInserters.empty();
        return clientRetry.send(mayRepeat, retry -> WebClientAttempt.of(retry, () -> super.filter(request, next)));
    }
}
