package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.routing.ConnectionFailure;
import io.gossipdiscovery.routing.Target;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.http.HttpHeaders;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Keeps the load balancer's choices in the attributes of a gateway's request. From them, a retry
 * learns which instances to avoid.
 *
 * <p>Our own retry is made after all filters, so that each filter runs once. The load balancer is
 * one of these filters, and this is how the retry learns what it did.
 */
final class GatewayAttempts {
    private static final String ATTRIBUTE = GatewayAttempts.class.getName();

    /**
     * The request attributes in which the WebFlux and WebMVC gateways store the instance's URL.
     * They are spelled out, because the gateway classes may be missing.
     */
    private static final List<String> URL_ATTRIBUTES =
            List.of(
                    "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayRequestUrl",
                    "GatewayServerMvc.gatewayRequestUrl");

    private GatewayAttempts() {}

    /** The latest attempt of a request, and where all its attempts have gone. */
    private record History(Attempt latest, List<Target> targets) {}

    /** One attempt of a gateway's request. */
    record Attempt(
            String service,
            LoadBalancerClientFactory loadBalancers,
            CallReporter reporter,
            Request<Object> request,
            ServiceInstance instance) {

        /**
         * Returns whether the attempt could not connect, and its headers suit another instance too.
         * They do not if a filter has written the address of this instance into one.
         */
        boolean mayGoElsewhere(Throwable exception, HttpHeaders headers) {
            Predicate<String> hasAddress =
                    Pattern.compile(Pattern.quote(address()) + "\\b").asPredicate();
            return ClientExceptions.failureOf(exception, instance, true)
                            .filter(failure -> failure != ConnectionFailure.BROKEN)
                            .isPresent()
                    && headers.headerSet().stream().map(Object::toString).noneMatch(hasAddress);
        }

        private String address() {
            return instance.getHost() + ":" + instance.getPort();
        }

        /**
         * Returns the instance for the retry: the given one, unless that would give up TLS. It is
         * not known here whether the route has asked for TLS.
         */
        ServiceInstance next(@Nullable ServiceInstance other) {
            return other == null || instance.isSecure() && !other.isSecure() ? instance : other;
        }
    }

    /** Records an attempt, if its request is a gateway's. */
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
            // Ignore a WebClient request that has merely inherited the attributes of a gateway's
            // request.
        }
    }

    /**
     * Returns where the earlier attempts of a request have gone. Empty unless it is a gateway's.
     */
    static List<Target> tried(Request<?> request) {
        RequestData data = dataOf(request);
        Map<String, Object> attributes = data == null ? null : data.getAttributes();
        return attributes != null && attributes.get(ATTRIBUTE) instanceof History history
                ? history.targets
                : List.of();
    }

    /** Returns the latest attempt, or null if the route has no load balancer. */
    static @Nullable Attempt latest(Map<String, Object> attributes) {
        return attributes.get(ATTRIBUTE) instanceof History history ? history.latest : null;
    }

    /**
     * Returns the attempt that is about to be sent to the URL. Returns null if the route has no
     * load balancer, or if a filter has changed the address.
     */
    static @Nullable Attempt to(URI url, Map<String, Object> attributes) {
        Attempt latest = latest(attributes);
        return latest != null && latest.address().equalsIgnoreCase(url.getRawAuthority())
                ? latest
                : null;
    }

    /** Returns the URL with the address of another instance. Keeps TLS, and all escapes. */
    static URI urlAt(ServiceInstance instance, URI url) {
        String scheme = instance.isSecure() ? "https" : url.getScheme();
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        return URI.create(
                scheme
                        + "://"
                        + instance.getHost()
                        + ":"
                        + instance.getPort()
                        + url.getRawPath()
                        + query);
    }

    /** Returns the URL that a gateway calls, or null if the request is not a gateway's. */
    static @Nullable URI urlOf(Request<?> request) {
        RequestData data = dataOf(request);
        Map<String, Object> attributes = data == null ? null : data.getAttributes();
        for (String name : URL_ATTRIBUTES) {
            if (attributes != null && attributes.get(name) instanceof URI url) {
                return url;
            }
        }
        return null;
    }

    static @Nullable RequestData dataOf(@Nullable Request<?> request) {
        return request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
    }
}
