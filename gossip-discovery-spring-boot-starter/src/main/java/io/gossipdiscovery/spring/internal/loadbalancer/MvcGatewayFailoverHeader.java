package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.spring.internal.loadbalancer.GatewayAttempts.Attempt;

import org.springframework.cloud.gateway.server.mvc.filter.HttpHeadersFilter.RequestHttpHeadersFilter;
import org.springframework.http.HttpHeaders;
import org.springframework.web.servlet.function.ServerRequest;

/** Adds the {@link FailoverHeader} to the calls of Spring Cloud Gateway on WebMVC. */
public final class MvcGatewayFailoverHeader implements RequestHttpHeadersFilter {
    @Override
    public HttpHeaders apply(HttpHeaders headers, ServerRequest request) {
        Attempt attempt = GatewayAttempts.latest(request.attributes());
        return attempt == null ? headers : FailoverHeader.addTo(headers, attempt.instance());
    }
}
