package io.gossipdiscovery.spring.discovery;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Adapts a {@link GossipDiscoveryClient} to Spring Cloud's reactive API. */
public final class GossipReactiveDiscoveryClient implements ReactiveDiscoveryClient {
    private final GossipDiscoveryClient client;

    public GossipReactiveDiscoveryClient(GossipDiscoveryClient client) {
        this.client = client;
    }

    @Override
    public String description() {
        return client.description();
    }

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
        return Flux.defer(() -> Flux.fromIterable(client.getInstances(serviceId)));
    }

    @Override
    public Flux<String> getServices() {
        return Flux.defer(() -> Flux.fromIterable(client.getServices()));
    }

    @Override
    public Mono<Void> reactiveProbe() {
        return Mono.fromRunnable(client::probe);
    }

    @Override
    public int getOrder() {
        return client.getOrder();
    }
}
