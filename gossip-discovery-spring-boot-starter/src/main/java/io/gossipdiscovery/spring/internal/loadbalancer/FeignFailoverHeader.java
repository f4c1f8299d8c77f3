package io.gossipdiscovery.spring.internal.loadbalancer;

import feign.Request;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.openfeign.loadbalancer.LoadBalancerFeignRequestTransformer;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Adds the {@link FailoverHeader} to the calls of Feign. */
public final class FeignFailoverHeader implements LoadBalancerFeignRequestTransformer {
    @Override
    public Request transformRequest(Request request, ServiceInstance instance) {
        String value = FailoverHeader.valueFor(instance);
        if (value == null) {
            return request;
        }
        Map<String, Collection<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(request.headers());
        headers.put(FailoverHeader.NAME, List.of(value));
        return Request.create(
                request.httpMethod(),
                request.url(),
                headers,
                request.body(),
                request.charset(),
                request.requestTemplate());
    }
}
