package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import static io.gossipdiscovery.spring.internal.loadbalancer.GatewayRequests.dataOf;
import static io.gossipdiscovery.spring.internal.loadbalancer.GatewayRequests.urlOf;

import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.spring.internal.loadbalancer.CalledService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;

/**
 * Records the load balancer's choices in the attributes of a gateway request. If the gateway's {@code Retry} filter
 * repeats the request, the load balancer then knows which instances to avoid.
 */
final class GatewayAttempts {
    private static final String ATTRIBUTE = GatewayAttempts.class.getName();

    private GatewayAttempts() {}

    /** The latest attempt to send a request, and the addresses of all instances tried so far. */
    private record History(Attempt latest, List<Target> targets) {}

    /** One attempt of a gateway to forward a request to an instance. */
    record Attempt(CalledService service, Request<?> request, ServiceInstance instance) {}

    /**
     * Records an attempt in the request's attributes. Does nothing unless the request comes from a
     * gateway.
     */
    static void add(Attempt attempt) {
        RequestData data = dataOf(attempt.request);
        if (data == null || urlOf(attempt.request) == null) {
            return;
        }
        List<Target> targets = new ArrayList<>(tried(attempt.request));
        targets.add(CalledService.targetOf(attempt.instance));
        try {
            data.getAttributes().put(ATTRIBUTE, new History(attempt, targets));
        } catch (UnsupportedOperationException e) {
            // The attributes are read-only, so this is a WebClient request that has merely
            // inherited the attributes of a gateway request. Only the gateway's own attempts need
            // to be recorded.
        }
    }

    /**
     * Returns the addresses to which the gateway has already tried to forward a request. The list
     * is empty if the request is not being sent by a gateway.
     */
    static List<Target> tried(Request<?> request) {
        RequestData data = dataOf(request);
        Map<String, Object> attributes = data == null ? null : data.getAttributes();
        return attributes != null && attributes.get(ATTRIBUTE) instanceof History history ? history.targets : List.of();
    }

    /** Returns the latest attempt, or null if the route has no load balancer. */
    static @Nullable Attempt latest(Map<String, Object> attributes) {
        return attributes.get(ATTRIBUTE) instanceof History history ? history.latest : null;
    }
}
