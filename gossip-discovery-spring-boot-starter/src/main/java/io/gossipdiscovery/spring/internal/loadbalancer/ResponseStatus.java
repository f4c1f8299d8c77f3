package io.gossipdiscovery.spring.internal.loadbalancer;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.ServerResponse;

/** Reads the status from the response that a client reports to a {@code LoadBalancerLifecycle}. */
public final class ResponseStatus {

    private static final boolean HAS_WEB_MVC = ClassUtils.isPresent(
            "org.springframework.web.servlet.function.ServerResponse", ResponseStatus.class.getClassLoader());

    private ResponseStatus() {}

    /**
     * Returns whether a call that is reported as a success got no response. Spring passes the raw response only if it could not read the
     * status. For a POST, {@code HttpURLConnection} does not wait for the response until then, so that is where it times out.
     */
    public static boolean isMissing(@Nullable Object response) {
        return response instanceof ClientHttpResponse;
    }

    /** Returns the HTTP status, or 200 for a response that has none. */
    public static int of(@Nullable Object response) {
        if (response instanceof ResponseData data && data.getHttpStatus() != null) {
            return data.getHttpStatus().value();
        }
        return HAS_WEB_MVC && response instanceof ServerResponse ofGateway
                ? ofGateway.statusCode().value()
                : 200;
    }
}
