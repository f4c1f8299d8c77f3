package io.gossipdiscovery.spring.loadbalancer;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;

import reactor.core.publisher.Flux;

import java.util.List;

/**
 * Wraps the application's discovery clients to hide instances from the load balancer: those ejected
 * after failed calls, and those without a port.
 *
 * <p>Zone preference, sticky sessions and similar features apply to the remaining instances.
 */
public final class CallableInstances {
    private final OutlierEjection ejection;

    public CallableInstances(OutlierEjection ejection) {
        this.ejection = ejection;
    }

    public DiscoveryClient wrap(DiscoveryClient client) {
        return new Blocking(client, this);
    }

    public ReactiveDiscoveryClient wrap(ReactiveDiscoveryClient client) {
        return new Reactive(client, this);
    }

    /** Removes instances that have no port or were ejected after failed calls. */
    private List<ServiceInstance> filter(List<ServiceInstance> instances) {
        return ejection.withoutEjected(
                instances.stream().filter(instance -> instance.getPort() != 0).toList());
    }

    private record Blocking(DiscoveryClient client, CallableInstances callable)
            implements DiscoveryClient {
        @Override
        public String description() {
            return client.description();
        }

        @Override
        public List<ServiceInstance> getInstances(String service) {
            return callable.filter(client.getInstances(service));
        }

        @Override
        public List<String> getServices() {
            return client.getServices();
        }
    }

    private record Reactive(ReactiveDiscoveryClient client, CallableInstances callable)
            implements ReactiveDiscoveryClient {
        @Override
        public String description() {
            return client.description();
        }

        @Override
        public Flux<ServiceInstance> getInstances(String service) {
            return client.getInstances(service).collectList().flatMapIterable(callable::filter);
        }

        @Override
        public Flux<String> getServices() {
            return client.getServices();
        }
    }
}
