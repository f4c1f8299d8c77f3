package io.gossipdiscovery.spring.actuator;

import java.util.List;
import java.util.Map;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/** Answers 503 while there are no targets for Prometheus, which then keeps those that it has. */
@EndpointWebExtension(endpoint = GossipEndpoint.class)
final class TargetsWebExtension implements AopInfrastructureBean {
    private final GossipEndpoint endpoint;

    TargetsWebExtension(GossipEndpoint endpoint) {
        this.endpoint = endpoint;
    }

    @ReadOperation
    public WebEndpointResponse<List<Map<String, Object>>> list(@Selector String kind) {
        if (!kind.equals("targets")) {
            return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
        }
        List<Map<String, Object>> targets = endpoint.list(kind);
        return targets == null
                ? new WebEndpointResponse<>(WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE)
                : new WebEndpointResponse<>(targets);
    }
}
