package io.gossipdiscovery.spring.verifiednames;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.reactive.ClientHttpResponse;
import org.springframework.http.client.support.HttpRequestWrapper;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.WebClientRequestException;

import reactor.core.publisher.Mono;

import java.lang.reflect.Method;
import java.net.URI;
import java.util.Objects;

/**
 * Runs after the load balancer filter of a {@code WebClient}, and replaces the {@link MaskedHost}
 * with the real host in responses and exceptions. The outgoing request is not changed.
 */
record UnmaskingExchange(ExchangeFunction next) implements ExchangeFunction {

    /**
     * Returns AOP advice that makes the load balancer's filter send its requests through an {@code
     * UnmaskingExchange}. Besides {@code filter}, it intercepts {@code andThen} and {@code apply},
     * whose results would otherwise call the original filter directly.
     */
    static MethodInterceptor adviceFor(Object balancer) {
        ExchangeFilterFunction filter =
                (request, next) ->
                        ((ExchangeFilterFunction) balancer)
                                .filter(request, new UnmaskingExchange(next));
        return call -> {
            Method method =
                    ReflectionUtils.findMethod(
                            ExchangeFilterFunction.class,
                            call.getMethod().getName(),
                            call.getMethod().getParameterTypes());
            return method == null
                    ? call.proceed()
                    : ReflectionUtils.invokeMethod(method, filter, call.getArguments());
        };
    }

    @Override
    public Mono<ClientResponse> exchange(ClientRequest request) {
        MaskedHost host = MaskedHost.parse(request.url().getHost());
        if (host == null) {
            return next.exchange(request);
        }
        URI url = host.unmask(request.url());
        return next.exchange(request)
                .map(response -> withUrl(response, url))
                .onErrorMap(WebClientRequestException.class, failure -> withUrl(failure, url));
    }

    private static ClientResponse withUrl(ClientResponse response, URI url) {
        HttpRequest request =
                new HttpRequestWrapper(response.request()) {
                    @Override
                    public URI getURI() {
                        return url;
                    }
                };
        // Use the raw body, because the copy made by mutate() would show the masked URL in the
        // stack traces of its errors.
        ClientHttpResponse raw = response.body((message, context) -> message);
        return response.mutate().request(request).body(copied -> raw.getBody()).build();
    }

    private static WebClientRequestException withUrl(WebClientRequestException failure, URI url) {
        Throwable cause =
                UnpreparedClientException.explains(failure)
                        ? new UnpreparedClientException()
                        : Objects.requireNonNull(failure.getCause());
        return new WebClientRequestException(cause, failure.getMethod(), url, failure.getHeaders());
    }
}
