package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestTransformer;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.support.HttpRequestWrapper;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.reactive.function.client.ClientRequest;

import reactor.util.context.ContextView;

/**
 * Prevents calls from looping between sites. A call to another site carries a header with the
 * service name. While an application handles such a request, its own calls to that service do not
 * fail over, so a gateway in the receiving site cannot forward the call to yet another site.
 */
public final class FailoverHeader {
    static final String NAME = "Gossip-Failover";

    private static final boolean HAS_SERVLETS =
            ClassUtils.isPresent(
                            "jakarta.servlet.ServletRequest", FailoverHeader.class.getClassLoader())
                    && ClassUtils.isPresent(
                            "org.springframework.web.context.request.RequestContextHolder",
                            FailoverHeader.class.getClassLoader());

    private FailoverHeader() {}

    /**
     * Returns the value of the failover header for a call to the given instance. The value is the
     * service name if the instance runs in another site, and null otherwise.
     */
    static @Nullable String valueFor(@Nullable ServiceInstance instance) {
        return instance != null && ServiceInstances.isRemote(instance)
                ? ServiceInstances.plainService(instance)
                : null;
    }

    /**
     * Returns a copy of the headers with the failover header added if the instance is in another
     * site, and otherwise the original headers.
     */
    static HttpHeaders addTo(HttpHeaders headers, @Nullable ServiceInstance instance) {
        String value = valueFor(instance);
        if (value == null) {
            return headers;
        }
        HttpHeaders copy = new HttpHeaders();
        headers.forEach(copy::addAll);
        copy.set(NAME, value);
        return copy;
    }

    /**
     * Returns whether an outgoing request is a call to the given service that has already failed
     * over from another site, as shown by its {@code Gossip-Failover} header. A gateway keeps that
     * header when it forwards such a call.
     */
    static boolean isOn(Request<?> request, String service) {
        RequestData data = GatewayAttempts.dataOf(request);
        HttpHeaders headers = data == null ? null : data.getHeaders();
        return headers != null && service.equalsIgnoreCase(headers.getFirst(NAME));
    }

    /**
     * Returns whether the request that this thread is serving is a failover call from another site
     * to the given service.
     */
    static boolean hasArrived(String service) {
        return HAS_SERVLETS && service.equalsIgnoreCase(Servlets.header());
    }

    /**
     * Returns whether the request being served is a call to the service that has failed over from
     * another site. Unlike {@link #hasArrived(String)}, it also looks for a WebFlux request in the
     * Reactor context.
     */
    static boolean hasArrived(String service, ContextView context) {
        return service.equalsIgnoreCase(IncomingRequest.failoverHeader(context))
                || hasArrived(service);
    }

    /**
     * Isolates the use of the servlet API, so that it is loaded only if it is on the class path.
     */
    private static final class Servlets {
        static @Nullable String header() {
            try {
                return RequestContextHolder.getRequestAttributes()
                                instanceof ServletRequestAttributes it
                        ? it.getRequest().getHeader(NAME)
                        : null;
            } catch (IllegalStateException e) {
                return null; // this thread has inherited a request that has already ended
            }
        }
    }

    /** Adds the header to the calls of {@code RestTemplate} and {@code RestClient}. */
    public static final class ForRestClient implements LoadBalancerRequestTransformer {
        @Override
        public HttpRequest transformRequest(
                HttpRequest request, @Nullable ServiceInstance instance) {
            if (valueFor(instance) == null) {
                return request;
            }
            HttpHeaders headers = addTo(request.getHeaders(), instance);
            return new HttpRequestWrapper(request) {
                @Override
                public HttpHeaders getHeaders() {
                    return headers;
                }
            };
        }
    }

    /**
     * Adds the {@code Gossip-Failover} header to {@code WebClient} requests that go to another
     * site.
     */
    public static final class ForWebClient implements LoadBalancerClientRequestTransformer {
        @Override
        public ClientRequest transformRequest(ClientRequest request, ServiceInstance instance) {
            String value = valueFor(instance);
            return value == null
                    ? request
                    : ClientRequest.from(request).headers(it -> it.set(NAME, value)).build();
        }
    }
}
