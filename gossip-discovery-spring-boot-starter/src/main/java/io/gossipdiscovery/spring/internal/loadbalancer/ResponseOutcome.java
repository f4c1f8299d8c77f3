package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Outcome;
import java.io.IOException;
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

    /**
     * Returns the exception behind a call that is reported as a success, or null if there is none. Spring passes the raw
     * response only if it could not read the status. {@code HttpURLConnection} waits for the response to a POST only then,
     * and throws the same failure again when it is asked again, without any I/O.
     */
    static @Nullable IOException exceptionOf(@Nullable Object response) {
        try {
            if (response instanceof ClientHttpResponse raw) {
                raw.getStatusCode();
            }
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    static Outcome of(@Nullable Request<?> request, @Nullable Object response) {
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
