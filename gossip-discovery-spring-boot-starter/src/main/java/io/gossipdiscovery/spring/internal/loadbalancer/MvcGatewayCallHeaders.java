package io.gossipdiscovery.spring.internal.loadbalancer;

import org.springframework.cloud.gateway.server.mvc.filter.HttpHeadersFilter.RequestHttpHeadersFilter;
import org.springframework.http.HttpHeaders;
import org.springframework.web.servlet.function.ServerRequest;

/** Writes the {@link CallHeaders} of Spring Cloud Gateway on WebMVC. */
public final class MvcGatewayCallHeaders implements RequestHttpHeadersFilter {
    private final CallHeaders writer;

    public MvcGatewayCallHeaders(CallHeaders writer) {
        this.writer = writer;
    }

    @Override
    public HttpHeaders apply(HttpHeaders headers, ServerRequest request) {
        return writer.ofGateway(headers, request.attributes());
    }
}
