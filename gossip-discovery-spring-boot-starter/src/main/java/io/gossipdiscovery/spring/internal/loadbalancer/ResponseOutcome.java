package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Outcome;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.ServerResponse;

/** Judges the response that a client reports to a {@code LoadBalancerLifecycle}. Its type depends on the client. */
final class ResponseOutcome {
    private static final boolean HAS_WEB_MVC = ClassUtils.isPresent(
            "org.springframework.web.servlet.function.ServerResponse", ResponseOutcome.class.getClassLoader());

    private ResponseOutcome() {}

    static Outcome of(@Nullable Request<?> request, @Nullable Object response) {
        // Spring passes the raw response only if it could not read the status. For a POST, HttpURLConnection does not
        // wait for the response until then, so that is where it times out.
        if (response instanceof ClientHttpResponse) {
            return Outcome.TIMEOUT;
        }
        if (GatewayRequests.isAnsweredByGateway(request)) {
            return Outcome.ABANDONED;
        }
        if (response instanceof ResponseData data && data.getHttpStatus() != null) {
            return Outcome.ofHttpStatus(data.getHttpStatus().value());
        }
        return HAS_WEB_MVC && response instanceof ServerResponse ofGateway
                ? Outcome.ofHttpStatus(ofGateway.statusCode().value())
                : Outcome.SUCCESS;
    }
}
