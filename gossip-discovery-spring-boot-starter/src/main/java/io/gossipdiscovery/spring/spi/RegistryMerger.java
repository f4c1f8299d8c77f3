package io.gossipdiscovery.spring.spi;

import io.gossipdiscovery.model.Instance;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;

import java.time.Duration;
import java.util.Optional;

/**
 * Merges the instances of another registry with those of gossip. An application that has another
 * registry's discovery client does not start without such a bean. Implementations are thread-safe.
 * Only this library implements this interface.
 */
public interface RegistryMerger {

    /**
     * The metadata key of the id that an instance has in both registries. Consul allows no dot in
     * it.
     */
    String ID_KEY = "gossip-id";

    /**
     * Returns the client from which the load balancer of one service gets its instances.
     *
     * @param primary the application's discovery client, which is returned if it merges nothing
     * @param cacheTime how long the result may keep an answer of the other registry
     */
    DiscoveryClient forLoadBalancer(DiscoveryClient primary, Duration cacheTime);

    /** Does the same as {@link #forLoadBalancer(DiscoveryClient, Duration)} for reactive calls. */
    ReactiveDiscoveryClient forLoadBalancer(ReactiveDiscoveryClient primary, Duration cacheTime);

    /**
     * Returns how gossip describes an instance from the other registry's list, or empty if gossip
     * does not know it. This runs for each call and must not block.
     */
    Optional<Instance> findInGossip(ServiceInstance instance);
}
