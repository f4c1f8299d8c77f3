package io.gossipdiscovery.spring.internal.monitoring;

import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker.Found;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

import java.time.Instant;

/**
 * Reports to the {@link MissingServiceTracker} whether the load balancer found an instance for each
 * call to one service.
 */
public final class CallRecorder implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    private final String service;
    private final MissingServiceTracker called;

    public CallRecorder(String service, MissingServiceTracker called) {
        this.service = service;
        this.called = called;
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(
            Request<Object> request, @Nullable Response<ServiceInstance> chosen) {
        ServiceInstance instance = chosen == null ? null : chosen.getServer();
        if (instance != null) {
            boolean isOurs = instance instanceof GossipServiceInstance;
            called.add(service, isOurs ? Found.BY_GOSSIP : Found.IN_OTHER_REGISTRY, Instant.now());
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> outcome) {
        Response<ServiceInstance> chosen = outcome.getLoadBalancerResponse();
        if (outcome.status() == CompletionContext.Status.DISCARD
                && (chosen == null || chosen.getServer() == null)) {
            called.add(service, Found.NOWHERE, Instant.now());
        }
    }
}
