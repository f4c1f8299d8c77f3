package io.gossipdiscovery.spring.internal.loadbalancer;

import feign.Request;
import io.gossipdiscovery.internal.transport.encryption.LaneHeader;
import io.gossipdiscovery.spring.internal.lane.IncomingHeaders;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;

/** Writes the {@link CallHeaders} of Feign. */
public final class FeignCallHeaders implements LoadBalancerFeignRequestTransformer {

    private final CallHeaders writer;

    public FeignCallHeaders(CallHeaders writer) {
        this.writer = writer;
    }

    @Override
    public Request transformRequest(Request request, ServiceInstance instance) {
        Map<String, List<String>> changes =
                writer.changes(instance, request.headers().get(LaneHeader.NAME), IncomingHeaders.current());
        if (changes.isEmpty()) {
            return request;
        }
        Map<String, Collection<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(request.headers());
        headers.putAll(changes);
        headers.values().removeIf(Collection::isEmpty);
        return Request.create(
                request.httpMethod(),
                request.url(),
                headers,
                request.body(),
                request.charset(),
                request.requestTemplate());
    }
}
