package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.transport.encryption.LaneHeader;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.internal.lane.IncomingHeaders;
import io.gossipdiscovery.spring.internal.lane.Lanes;
import io.gossipdiscovery.spring.internal.loadbalancer.GatewayAttempts.Attempt;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestTransformer;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.reactive.LoadBalancerClientRequestTransformer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.support.HttpRequestWrapper;
import org.springframework.web.reactive.function.client.ClientRequest;
import reactor.util.context.ContextView;

/**
 * Reads and writes the two headers that this library adds to calls.
 *
 * <ul>
 *   <li>{@code Gossip-Failover} prevents calls from looping between sites. A call to another site
 *       carries the service name in it. While an application handles such a request, its own calls
 *       to that service do not fail over.
 *   <li>{@code Gossip-Lane} carries the lane header. It is removed unless the instance may see it.
 * </ul>
 */
public final class CallHeaders {

    private final Lanes lanes;

    public CallHeaders(Lanes lanes) {
        this.lanes = lanes;
    }

    /** Returns whether a gateway forwards a call that has already failed over from another site. */
    static boolean isFailover(Request<?> request, String service) {
        HttpHeaders headers = headersOf(request);
        return headers != null && service.equalsIgnoreCase(headers.getFirst(IncomingHeaders.FAILOVER));
    }

    /**
     * Returns the lane header of a call. A gateway's own filters may have removed the incoming
     * header.
     */
    static @Nullable LaneHeader laneHeaderOf(Lanes lanes, Request<?> request, IncomingHeaders incoming) {
        HttpHeaders headers = headersOf(request);
        return lanes.laneHeaderOf(
                headers == null ? null : headers.get(LaneHeader.NAME),
                GatewayAttempts.isGateway(request) ? IncomingHeaders.NONE : incoming);
    }

    private static @Nullable HttpHeaders headersOf(Request<?> request) {
        RequestData data = GatewayAttempts.dataOf(request);
        return data == null ? null : data.getHeaders();
    }

    /**
     * Returns the headers to replace in a call. An empty list removes a header.
     *
     * @param instance null if no load balancer has chosen where the call goes
     * @param laneHeaders the values of {@code Gossip-Lane} that the call has so far
     */
    Map<String, List<String>> changes(
            @Nullable ServiceInstance instance, @Nullable Collection<String> laneHeaders, IncomingHeaders incoming) {
        LaneHeader laneHeader = lanes.laneHeaderOf(laneHeaders, incoming);
        boolean isRemote = instance != null && ServiceInstances.isRemote(instance);
        if (laneHeader == null && laneHeaders == null && !isRemote) {
            return Map.of();
        }
        Map<String, List<String>> changes = new HashMap<>();
        changes.put(
                LaneHeader.NAME,
                laneHeader != null && instance != null && lanes.mayReceiveLaneHeader(instance, laneHeader.lane())
                        ? List.of(laneHeader.header())
                        : List.of());
        if (isRemote) {
            changes.put(
                    IncomingHeaders.FAILOVER, List.of(ServiceInstances.plainService(Objects.requireNonNull(instance))));
        }
        return changes;
    }

    /**
     * Returns the headers for a gateway's call. After the load balancer, a filter or a forward to
     * another route may have sent it to a host that must not see the lane header.
     */
    HttpHeaders ofGateway(HttpHeaders headers, Map<String, Object> attributes) {
        Attempt latest = GatewayAttempts.latest(attributes);
        URI url = GatewayAttempts.urlIn(attributes);
        boolean isBalanced = latest != null
                && (ServiceInstances.isRemote(latest.instance())
                        || url != null && GatewayAttempts.to(url, attributes) != null);
        return changed(headers, isBalanced ? Objects.requireNonNull(latest).instance() : null, IncomingHeaders.NONE);
    }

    /** Returns the headers for a gateway's retry, which are the same object if nothing changes. */
    HttpHeaders ofRetry(HttpHeaders headers, ServiceInstance instance) {
        return changed(headers, instance, IncomingHeaders.NONE);
    }

    private HttpHeaders changed(HttpHeaders headers, @Nullable ServiceInstance instance, IncomingHeaders incoming) {
        Map<String, List<String>> changes = changes(instance, headers.get(LaneHeader.NAME), incoming);
        if (changes.isEmpty()) {
            return headers;
        }
        HttpHeaders copy = new HttpHeaders();
        headers.forEach(copy::addAll);
        changes.forEach((name, values) -> {
            copy.remove(name);
            values.forEach(it -> copy.add(name, it));
        });
        return copy;
    }

    /** Writes the headers of {@code RestTemplate} and {@code RestClient}. */
    public static final class ForRestClient implements LoadBalancerRequestTransformer {
        private final CallHeaders writer;

        public ForRestClient(CallHeaders writer) {
            this.writer = writer;
        }

        @Override
        public HttpRequest transformRequest(HttpRequest request, @Nullable ServiceInstance instance) {
            HttpHeaders original = request.getHeaders();
            HttpHeaders headers = writer.changed(original, instance, IncomingHeaders.current());
            if (headers == original) {
                return request;
            }
            return new HttpRequestWrapper(request) {
                @Override
                public HttpHeaders getHeaders() {
                    return headers;
                }
            };
        }
    }

    /** Writes the headers of {@code WebClient}. */
    public static final class ForWebClient implements LoadBalancerClientRequestTransformer {
        private final CallHeaders writer;

        public ForWebClient(CallHeaders writer) {
            this.writer = writer;
        }

        /**
         * Writes the lane header before the load balancer runs. The later steps see no Reactor
         * context, and a retry may run them on another thread.
         */
        ClientRequest withLaneHeader(ClientRequest request, ContextView context) {
            LaneHeader laneHeader =
                    writer.lanes.laneHeaderOf(request.headers().get(LaneHeader.NAME), IncomingHeaders.current(context));
            return laneHeader == null
                    ? request
                    : ClientRequest.from(request)
                            .headers(it -> it.set(LaneHeader.NAME, laneHeader.header()))
                            .build();
        }

        @Override
        public ClientRequest transformRequest(ClientRequest request, ServiceInstance instance) {
            HttpHeaders original = request.headers();
            HttpHeaders headers = writer.changed(original, instance, IncomingHeaders.current());
            if (headers == original) {
                return request;
            }
            return ClientRequest.from(request)
                    .headers(it -> {
                        it.clear();
                        headers.forEach(it::addAll);
                    })
                    .build();
        }
    }
}
