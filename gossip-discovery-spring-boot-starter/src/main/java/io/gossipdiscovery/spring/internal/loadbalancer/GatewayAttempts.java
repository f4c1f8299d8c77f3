package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Target;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.http.HttpHeaders;
import reactor.core.publisher.Mono;

/**
 * Records the load balancer's choices in the attributes of a gateway request, so that a retry knows
 * which instances to avoid.
 *
 * <p>The retry repeats only the sending step, after all filters have run. The attributes are its
 * only way to learn what the load balancer filter has chosen.
 */
final class GatewayAttempts {
    private static final String ATTRIBUTE = GatewayAttempts.class.getName();

    /**
     * The request attributes in which the WebFlux and WebMVC gateways store the instance's URL.
     * They are spelled out, because the gateway classes may be missing.
     */
    private static final List<String> URL_ATTRIBUTES = List.of(
            "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayRequestUrl",
            "GatewayServerMvc.gatewayRequestUrl");

    /** The gateway on WebMVC sets this attribute before it chooses, and the URL only afterwards. */
    private static final String MVC_ORIGINAL_URL = "GatewayServerMvc.gatewayOriginalRequestUrl";

    private GatewayAttempts() {}

    /** The latest attempt to send a request, and the addresses of all instances tried so far. */
    private record History(Attempt latest, List<Target> targets) {}

    /** One attempt of a gateway to forward a request to an instance. */
    record Attempt(
            String service,
            LoadBalancerClientFactory loadBalancers,
            CallReporter reporter,
            Request<Object> request,
            ServiceInstance instance,
            CallReporter.Origin origin) {

        /**
         * Returns the retry that a failure allows. Returns null if it allows none, or if a filter
         * has written this instance's address into a header.
         */
        @Nullable
        Retry retryAfter(Throwable exception, HttpHeaders headers) {
            Predicate<String> hasAddress =
                    Pattern.compile(Pattern.quote(address()) + "\\b").asPredicate();
            return headers.headerSet().stream().map(Object::toString).anyMatch(hasAddress)
                    ? null
                    : reporter.retryAfter(exception, instance, true, origin);
        }

        private String address() {
            return instance.getHost() + ":" + instance.getPort();
        }

        /** Returns the instance for a retry, or nothing if the call fails with its first error. */
        Mono<ServiceInstance> chooseFor(Retry retry) {
            var balancer = Objects.requireNonNull(loadBalancers.getInstance(service));
            return Mono.from(ClientRetry.choose(retry, () -> balancer.choose(request)))
                    .filter(chosen -> chosen.hasServer() || retry.accepts(null))
                    .map(chosen -> next(chosen.getServer()))
                    .filter(retry::accepts);
        }

        /**
         * Returns {@code other} as the instance for the retry. If it is null, or would downgrade
         * the call from TLS to plain HTTP, the original instance is tried again.
         */
        private ServiceInstance next(@Nullable ServiceInstance other) {
            return other == null || instance.isSecure() && !other.isSecure() ? instance : other;
        }
    }

    /**
     * Records an attempt in the request's attributes. Does nothing unless the request comes from a
     * gateway.
     */
    static void add(Attempt attempt, Target target) {
        RequestData data = dataOf(attempt.request);
        if (data == null || urlOf(attempt.request) == null) {
            return;
        }
        List<Target> targets = new ArrayList<>(tried(attempt.request));
        targets.add(target);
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

    /**
     * Returns the gateway's current attempt to forward a request, provided that the URL still
     * points to the instance that the load balancer chose. Returns null if a filter has changed the
     * address, or if the route has no load balancer.
     */
    static @Nullable Attempt to(URI url, Map<String, Object> attributes) {
        Attempt latest = latest(attributes);
        return latest != null && latest.address().equalsIgnoreCase(url.getRawAuthority()) ? latest : null;
    }

    /**
     * Returns the URL with the host and port of another instance. It never downgrades HTTPS, and
     * preserves percent-encoding.
     */
    static URI urlAt(ServiceInstance instance, URI url) {
        String scheme = instance.isSecure() ? "https" : url.getScheme();
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        return URI.create(scheme + "://" + instance.getHost() + ":" + instance.getPort() + url.getRawPath() + query);
    }

    /** Returns the URL that a gateway calls, or null if the request is not a gateway's. */
    static @Nullable URI urlOf(Request<?> request) {
        RequestData data = dataOf(request);
        return urlIn(data == null ? null : data.getAttributes());
    }

    static @Nullable URI urlIn(@Nullable Map<String, Object> attributes) {
        for (String name : URL_ATTRIBUTES) {
            if (attributes != null && attributes.get(name) instanceof URI url) {
                return url;
            }
        }
        return null;
    }

    static boolean isGateway(Request<?> request) {
        RequestData data = dataOf(request);
        Map<String, Object> attributes = data == null ? null : data.getAttributes();
        return attributes != null && attributes.containsKey(MVC_ORIGINAL_URL) || urlOf(request) != null;
    }

    static @Nullable RequestData dataOf(@Nullable Request<?> request) {
        return request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
    }
}
