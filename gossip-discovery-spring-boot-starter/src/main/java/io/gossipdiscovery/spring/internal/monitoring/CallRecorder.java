package io.gossipdiscovery.spring.internal.monitoring;

import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.monitoring.MissingServiceTracker.Found;
import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/**
 * Reports to the {@link MissingServiceTracker} whether the load balancer found an instance for each
 * call to one service.
 */
public final class CallRecorder implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {
    private final String service;
    private final Predicate<@Nullable ServiceInstance> isFallback;
    private final MissingServiceTracker called;

    public CallRecorder(String service, Predicate<@Nullable ServiceInstance> isFallback, MissingServiceTracker called) {
        this.service = service;
        this.isFallback = isFallback;
        this.called = called;
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, @Nullable Response<ServiceInstance> chosen) {
        ServiceInstance instance = chosen == null ? null : chosen.getServer();
        if (instance != null && !isFallback.test(instance)) {
            boolean isOurs = instance instanceof GossipServiceInstance;
            called.add(service, isOurs ? Found.BY_GOSSIP : Found.IN_OTHER_REGISTRY, Instant.now());
        }
    }

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> outcome) {
        Response<ServiceInstance> chosen = outcome.getLoadBalancerResponse();
        if (chosen != null && isFallback.test(chosen.getServer())) {
            // A misspelled name has a fallback too, so only a response counts.
            Found found = outcome.getThrowable() == null ? Found.AT_FALLBACK : Found.NOWHERE;
            called.add(service, found, Instant.now());
        } else if (outcome.status() == CompletionContext.Status.DISCARD
                && (chosen == null || chosen.getServer() == null)) {
            called.add(service, Found.NOWHERE, Instant.now());
        }
    }
}
