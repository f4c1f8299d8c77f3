package io.gossipdiscovery.spring.internal.loadbalancer;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;

/** Recognizes the requests of Spring Cloud Gateway. */
public final class GatewayRequests {
    /**
     * The request attributes in which the WebFlux and WebMVC gateways store the instance's URL. They are spelled out,
     * because the gateway classes may be missing.
     */
    private static final List<String> URL_ATTRIBUTES = List.of(
            "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayRequestUrl",
            "GatewayServerMvc.gatewayRequestUrl");

    private GatewayRequests() {}

    /** Returns the URL that a gateway calls, or null if the request is not a gateway's. */
    public static @Nullable URI urlOf(@Nullable Request<?> request) {
        RequestData data = dataOf(request);
        Map<String, Object> attributes = data == null ? null : data.getAttributes();
        for (String name : URL_ATTRIBUTES) {
            if (attributes != null && attributes.get(name) instanceof URI url) {
                return url;
            }
        }
        return null;
    }

    public static @Nullable RequestData dataOf(@Nullable Request<?> request) {
        return request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
    }
}
