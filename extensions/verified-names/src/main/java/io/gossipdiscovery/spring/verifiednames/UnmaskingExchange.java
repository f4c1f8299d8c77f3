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
     * Returns AOP advice that makes the load balancer's {@code ExchangeFilterFunction} send its
     * requests through an {@code UnmaskingExchange}. Besides {@code filter}, the advice intercepts
     * {@code andThen} and {@code apply}, because the functions that they return would otherwise
     * bypass the proxy.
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
        // Take the body directly from the HTTP response. With the body that mutate() provides, the
        // stack trace of a read error would show the artificial host name (see MaskedHost) instead
        // of the real one.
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
