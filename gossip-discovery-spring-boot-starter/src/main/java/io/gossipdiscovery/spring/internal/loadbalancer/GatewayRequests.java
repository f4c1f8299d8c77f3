package io.gossipdiscovery.spring.internal.loadbalancer;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestAdapter;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;

/** Recognizes the requests of Spring Cloud Gateway, and those of other clients that need care. */
public final class GatewayRequests {
    /**
     * The request attributes in which the WebFlux and WebMVC gateways store the instance's URL. They are spelled out,
     * because the gateway classes may be missing.
     */
    private static final List<String> URL_ATTRIBUTES = List.of(
            "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayRequestUrl",
            "GatewayServerMvc.gatewayRequestUrl");

    /** The attribute in which the WebFlux gateway stores the instance's response. */
    private static final String RESPONSE =
            "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayClientResponse";

    /** The WebMVC gateway stores the body of that response in a map, which all copies of a request share. */
    private static final String MVC_SHARED = "GatewayServerMvc.gatewayAttributes";

    private static final String MVC_RESPONSE = "GatewayServerMvc.cachedClientResponseBody";

    private GatewayRequests() {}

    /** Returns whether a filter of a gateway has answered a request after the load balancer had chosen an instance. */
    static boolean isAnsweredByGateway(@Nullable Request<?> request) {
        RequestData data = dataOf(request);
        if (data == null || urlOf(request) == null) {
            return false;
        }
        Map<String, Object> attributes = data.getAttributes();
        return attributes.get(MVC_SHARED) instanceof Map<?, ?> shared
                ? !shared.containsKey(MVC_RESPONSE)
                : !attributes.containsKey(RESPONSE);
    }

    /** Returns whether a thread waits for the call. Feign is recognized as the only client whose cookies are null. */
    static boolean isBlocking(Request<?> request) {
        RequestData data = dataOf(request);
        return request instanceof LoadBalancerRequestAdapter
                || (data != null && (data.getCookies() == null || isOfMvcGateway(data.getAttributes())));
    }

    private static boolean isOfMvcGateway(@Nullable Map<String, Object> attributes) {
        return attributes != null && attributes.containsKey(MVC_SHARED);
    }

    /** Returns whether a request asks for a WebSocket or for server-sent events. */
    static boolean isStream(Request<?> request) {
        RequestData data = dataOf(request);
        HttpHeaders headers = data == null ? null : data.getHeaders();
        return headers != null
                && ("websocket".equalsIgnoreCase(headers.getUpgrade())
                        || MediaType.TEXT_EVENT_STREAM_VALUE.equalsIgnoreCase(headers.getFirst(HttpHeaders.ACCEPT)));
    }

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
