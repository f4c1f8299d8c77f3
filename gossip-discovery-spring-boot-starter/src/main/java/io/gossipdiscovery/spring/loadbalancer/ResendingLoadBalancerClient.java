package io.gossipdiscovery.spring.loadbalancer;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequest;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.cloud.loadbalancer.blocking.client.BlockingLoadBalancerClient;

import java.io.IOException;

/** Retries {@code RestTemplate} and {@code RestClient} requests that could not connect. */
public final class ResendingLoadBalancerClient extends BlockingLoadBalancerClient {
    private final Resender resender;

    public ResendingLoadBalancerClient(
            ReactiveLoadBalancer.Factory<ServiceInstance> loadBalancers, Resender resender) {
        super(loadBalancers);
        this.resender = resender;
    }

    @Override
    public <T> T execute(String service, ServiceInstance instance, LoadBalancerRequest<T> request)
            throws IOException {
        if (!(request instanceof Request<?> criteria)) {
            // The application chose this instance explicitly, so do not retry on another.
            return super.execute(service, instance, request);
        }
        return resender.send(
                () -> super.execute(service, instance, request),
                () -> {
                    ServiceInstance other = choose(service, criteria);
                    return super.execute(service, other == null ? instance : other, request);
                });
    }
}
