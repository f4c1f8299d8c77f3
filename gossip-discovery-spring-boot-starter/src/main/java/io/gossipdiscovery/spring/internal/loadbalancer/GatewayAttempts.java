package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.routing.ConnectionFailure;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.http.HttpHeaders;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Writes the load balancer's choice into the attributes of a gateway's request. There is one for
 * each called service.
 *
 * <p>A gateway makes its second attempt after all filters, so that each filter runs once. The load
 * balancer is one of these filters, and this is how the second attempt learns what it did.
 */
public final class GatewayAttempts
        implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    private static final String FIRST = First.class.getName();
    private static final String REPORTED = FIRST + ".reported";

    /** Where the two gateways keep the URL of the instance. Their classes may be missing. */
    private static final List<String> URL_ATTRIBUTES =
            List.of(
                    "org.springframework.cloud.gateway.support.ServerWebExchangeUtils.gatewayRequestUrl",
                    "GatewayServerMvc.gatewayRequestUrl");

    private final String service;
    private final LoadBalancerClientFactory loadBalancers;

    public GatewayAttempts(String service, LoadBalancerClientFactory loadBalancers) {
        this.service = service;
        this.loadBalancers = loadBalancers;
    }

    /** The first attempt of a request. */
    record First(
            String service,
            LoadBalancerClientFactory loadBalancers,
            Request<Object> request,
            ServiceInstance instance) {

        /**
         * Returns whether the attempt could not connect, and its headers suit another instance too.
         * They do not if a filter has written the address of this instance into one.
         */
        boolean mayGoElsewhere(Throwable exception, HttpHeaders headers) {
            Predicate<String> hasAddress =
                    Pattern.compile(Pattern.quote(address()) + "\\b").asPredicate();
            return ClientExceptions.failureOf(exception, instance)
                            .filter(failure -> failure != ConnectionFailure.BROKEN)
                            .isPresent()
                    && headers.headerSet().stream().map(Object::toString).noneMatch(hasAddress);
        }

        private String address() {
            return instance.getHost() + ":" + instance.getPort();
        }

        /**
         * Returns the instance for the second attempt: the given one, unless that would give up
         * TLS. It is not known here whether the route has asked for TLS.
         */
        ServiceInstance next(@Nullable ServiceInstance other) {
            return other == null || instance.isSecure() && !other.isSecure() ? instance : other;
        }

        /** Makes {@link CallOutcomes} ignore what the load balancer reports about this request. */
        void markAsReported() {
            RequestData data = dataOf(request);
            if (data != null) {
                data.getAttributes().put(REPORTED, request);
            }
        }
    }

    /**
     * Returns the attempt that is about to be sent to the URL. Returns null if the route has no
     * load balancer, or if a filter has changed the address.
     */
    static @Nullable First first(Map<String, Object> attributes, URI url) {
        return attributes.get(FIRST) instanceof First first
                        && first.address().equalsIgnoreCase(url.getRawAuthority())
                ? first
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
    static @Nullable URI urlOf(RequestData data) {
        Map<String, Object> attributes = data.getAttributes();
        for (String name : URL_ATTRIBUTES) {
            if (attributes != null && attributes.get(name) instanceof URI url) {
                return url;
            }
        }
        return null;
    }

    static boolean isReported(Request<Object> request) {
        RequestData data = dataOf(request);
        return data != null && urlOf(data) != null && data.getAttributes().get(REPORTED) == request;
    }

    static @Nullable RequestData dataOf(@Nullable Request<Object> request) {
        return request != null && request.getContext() instanceof RequestDataContext context
                ? context.getClientRequest()
                : null;
    }

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> chosen) {
        RequestData data = dataOf(request);
        ServiceInstance instance = chosen.getServer();
        if (data == null || instance == null || urlOf(data) == null) {
            return;
        }
        try {
            data.getAttributes().put(FIRST, new First(service, loadBalancers, request, instance));
        } catch (UnsupportedOperationException e) {
            // This is the request of a WebClient, which has got the attributes of the gateway's.
        }
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> outcome) {}
}
