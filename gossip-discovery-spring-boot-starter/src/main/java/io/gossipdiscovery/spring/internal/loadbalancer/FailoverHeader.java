package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestTransformer;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.cloud.gateway.server.mvc.filter.HttpHeadersFilter.RequestHttpHeadersFilter;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.support.HttpRequestWrapper;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.servlet.function.ServerRequest;
import reactor.util.context.ContextView;

/**
 * The header {@code Gossip-Failover}, which prevents calls from looping between sites. A call to another site carries
 * the service name in it. While an application handles such a request, its own calls to that service do not fail over.
 * Each nested class writes the header for one kind of client.
 */
public final class FailoverHeader {

    static final String NAME = "Gossip-Failover";

    private FailoverHeader() {}

    /**
     * Returns whether a call must stay in this site, because it, or the incoming request that caused it, carries the
     * failover header for this service.
     */
    static boolean hasFailedOver(Request<?> request, String service, ContextView context) {
        RequestData data = GatewayAttempts.dataOf(request);
        HttpHeaders headers = data == null ? null : data.getHeaders();
        return headers != null && service.equalsIgnoreCase(headers.getFirst(NAME))
                || IncomingRequest.isFailoverOf(service, context);
    }

    /** Returns the headers that a gateway sends, given the attributes of its request. */
    static HttpHeaders forGateway(HttpHeaders headers, Map<String, Object> attributes) {
        GatewayAttempts.Attempt latest = GatewayAttempts.latest(attributes);
        return latest != null && ServiceInstances.isRemote(latest.instance())
                ? addedTo(headers, latest.instance())
                : headers;
    }

    private static HttpHeaders addedTo(HttpHeaders headers, ServiceInstance instance) {
        HttpHeaders copy = new HttpHeaders();
        headers.forEach(copy::addAll);
        copy.set(NAME, ServiceInstances.plainService(instance));
        return copy;
    }

    /** Adds the header to requests of {@code RestClient} and {@code RestTemplate}. */
    public static final class ForRestClient implements LoadBalancerRequestTransformer {

        @Override
        public HttpRequest transformRequest(HttpRequest request, @Nullable ServiceInstance instance) {
            if (instance == null || !ServiceInstances.isRemote(instance)) {
                return request;
            }
            HttpHeaders headers = addedTo(request.getHeaders(), instance);
            return new HttpRequestWrapper(request) {
                @Override
                public HttpHeaders getHeaders() {
                    return headers;
                }
            };
        }
    }

    public static final class ForWebClient implements LoadBalancerClientRequestTransformer {

        @Override
        public ClientRequest transformRequest(ClientRequest request, ServiceInstance instance) {
            if (!ServiceInstances.isRemote(instance)) {
                return request;
            }
            return ClientRequest.from(request)
                    .headers(it -> it.set(NAME, ServiceInstances.plainService(instance)))
                    .build();
        }
    }

    public static final class ForFeign implements LoadBalancerFeignRequestTransformer {

        @Override
        public feign.Request transformRequest(feign.Request request, @Nullable ServiceInstance instance) {
            if (instance == null || !ServiceInstances.isRemote(instance)) {
                return request;
            }
            Map<String, Collection<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            headers.putAll(request.headers());
            headers.put(NAME, List.of(ServiceInstances.plainService(instance)));
            return feign.Request.create(
                    request.httpMethod(),
                    request.url(),
                    headers,
                    request.body(),
                    request.charset(),
                    request.requestTemplate());
        }
    }

    public static final class ForMvcGateway implements RequestHttpHeadersFilter {

        @Override
        public HttpHeaders apply(HttpHeaders headers, ServerRequest request) {
            return forGateway(headers, request.attributes());
        }
    }
}
