package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.spring.internal.loadbalancer.GatewayAttempts.Attempt;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URI;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.gateway.server.mvc.common.MvcUtils;
import org.springframework.cloud.gateway.server.mvc.handler.ProxyExchange;
import org.springframework.http.HttpHeaders;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Makes Spring Cloud Gateway on WebMVC retry a request as {@link Retry} allows. Only GET, HEAD and
 * OPTIONS requests without a body are retried. This class wraps the gateway's {@link
 * ProxyExchange}, which sends the request after all filters have run.
 */
public final class RetryingMvcGateway implements ProxyExchange {
    private final ProxyExchange sender;

    private final CallHeaders headers;

    public RetryingMvcGateway(ProxyExchange sender, CallHeaders headers) {
        this.headers = headers;
        this.sender = sender;
    }

    @Override
    public ServerResponse exchange(Request request) {
        URI url = request.getUri();
        if (url == null
                || !ClientRetry.isSafe(request.getMethod().name())
                || mayHaveBody(request.getServerRequest().servletRequest())) {
            return sender.exchange(request);
        }
        Attempt first = GatewayAttempts.to(url, request.getServerRequest().attributes());
        try {
            return sender.exchange(request);
        } catch (RuntimeException e) {
            Retry retry = first == null ? null : first.retryAfter(e, request.getHeaders());
            if (first == null || retry == null || retry.wasConnected() && hasRetryFilter()) {
                throw e;
            }
            first.reporter().failed(first.request(), e);
            ServiceInstance next = first.chooseFor(retry).block();
            if (next == null) {
                throw e;
            }
            return resend(request, url, first, next);
        }
    }

    /** A route does not list its filters, and the Retry filter sets no attribute. */
    private static boolean hasRetryFilter() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(it -> it.getClassName().endsWith("RetryFilterFunctions")));
    }

    private ServerResponse resend(Request request, URI firstUrl, Attempt first, ServiceInstance next) {
        URI url = GatewayAttempts.urlAt(next, firstUrl);
        MvcUtils.setRequestUrl(request.getServerRequest(), url);
        RequestBuilder second = sender.request(request.getServerRequest())
                .method(request.getMethod())
                .uri(url)
                .headers(headers.ofRetry(request.getHeaders(), next));
        request.getResponseConsumers().forEach(second::responseConsumer);
        // Only the start of the retry is reported here. The load balancer's filter reports its end.
        first.reporter().onStartRequest(first.request(), new DefaultResponse(next));
        return sender.exchange(second.build());
    }

    /**
     * Returns whether the request may have a body. Such a request cannot be retried, because the
     * first attempt may have consumed part of the stream.
     */
    private static boolean mayHaveBody(HttpServletRequest request) {
        try {
            ServletInputStream body = request.getInputStream();
            if (body.isFinished()) {
                return false;
            }
            // On some servers, isFinished() is false for an empty body until the stream is read. So
            // check the Content-Length and Transfer-Encoding headers instead. These headers prove
            // nothing if a filter has replaced the body, or with HTTP/2, which can send a body
            // without them. Assume that there is a body in those two cases.
            ServletRequest original = request;
            while (original instanceof ServletRequestWrapper wrapper) {
                original = wrapper.getRequest();
            }
            return body != original.getInputStream()
                    || !original.getProtocol().startsWith("HTTP/1")
                    || original.getContentLengthLong() > 0
                    || request.getHeader(HttpHeaders.TRANSFER_ENCODING) != null;
        } catch (IOException | IllegalStateException e) {
            return true;
        }
    }
}
