package io.gossipdiscovery.spring.spi;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.routing.Candidate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Mono;

/**
 * Merges the instances from another registry, such as Eureka, with those discovered through gossip.
 * If an application also has another registry's discovery client, it fails to start unless a {@code
 * RegistryMerger} bean exists. Implementations are thread-safe. Only this library implements this
 * interface.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface RegistryMerger {
    /**
     * The metadata key of the id that identifies an instance in both registries. It has a hyphen,
     * because Consul does not allow dots in metadata keys.
     */
    String ID_KEY = "gossip-id";

    /**
     * Returns a supplier of one service's merged instances, each with its priority. The load
     * balancer invokes it for every request, and it may block.
     *
     * @param primary the application's discovery client
     * @param cacheTime how long the supplier may cache the other registry's instances
     * @return empty if {@code primary} does not combine gossip with another registry
     */
    Optional<Supplier<List<Candidate<ServiceInstance>>>> source(
            DiscoveryClient primary, String service, Duration cacheTime);

    /**
     * Does the same as {@link #source} for reactive calls. Each subscription to the result looks
     * the instances up.
     */
    Optional<Mono<List<Candidate<ServiceInstance>>>> reactiveSource(
            ReactiveDiscoveryClient primary, String service, Duration cacheTime);
}
