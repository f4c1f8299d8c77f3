package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;

import reactor.core.publisher.Flux;

import java.util.List;

/**
 * Answers every lookup with the fallback address while gossip is switched off. Any other discovery
 * client that knows the service takes precedence.
 */
public class FallbackDiscoveryClient implements DiscoveryClient {

    private final @Nullable String template;

    /**
     * Creates the client.
     *
     * @throws io.gossipdiscovery.spring.spi.InvalidGossipPropertyException if the template is
     *     malformed
     */
    public FallbackDiscoveryClient(@Nullable String template) {
        FallbackTemplate.expand(template, "service");
        this.template = template;
    }

    @Override
    public String description() {
        return "Fallback of Gossip Discovery";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        return FallbackTemplate.expand(template, serviceId)
                .<ServiceInstance>map(GossipServiceInstance::new)
                .stream()
                .toList();
    }

    @Override
    public List<String> getServices() {
        return List.of();
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    /** The same answers for reactive applications. */
    public static class Reactive implements ReactiveDiscoveryClient {
        private final FallbackDiscoveryClient client;

        public Reactive(FallbackDiscoveryClient client) {
            this.client = client;
        }

        @Override
        public String description() {
            return client.description();
        }

        @Override
        public Flux<ServiceInstance> getInstances(String serviceId) {
            return Flux.fromIterable(client.getInstances(serviceId));
        }

        @Override
        public Flux<String> getServices() {
            return Flux.empty();
        }

        @Override
        public int getOrder() {
            return client.getOrder();
        }
    }
}
