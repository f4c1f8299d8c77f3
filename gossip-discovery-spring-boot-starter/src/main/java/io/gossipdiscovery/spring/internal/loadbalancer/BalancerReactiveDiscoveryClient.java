package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.internal.loadbalancer.InstanceLookup.Scope;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.core.DiscoveryClientServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The reactive counterpart of {@link BalancerDiscoveryClient}. */
final class BalancerReactiveDiscoveryClient implements ReactiveDiscoveryClient {

    private final ReactiveDiscoveryClient client;
    private final InstanceLookup lookup;
    private final String name;
    private final Mono<Void> update;
    private final @Nullable Mono<Void> directUpdate;
    private final boolean isStandard;

    BalancerReactiveDiscoveryClient(
            ReactiveDiscoveryClient client,
            InstanceLookup lookup,
            Optional<Mono<List<Candidate<ServiceInstance>>>> merged) {
        this.client = client;
        this.lookup = lookup;
        name = lookup.service.service();
        update = merged.isPresent()
                ? merged.get().doOnNext(lookup.service::useMerged).then()
                : Mono.defer(() -> client.getInstances(name).collectList())
                        .doOnNext(lookup::use)
                        .then();
        List<ReactiveDiscoveryClient> members = client.getClass() == ReactiveCompositeDiscoveryClient.class
                ? ((ReactiveCompositeDiscoveryClient) client).getDiscoveryClients()
                : List.of();
        directUpdate = InstanceLookup.hasOnly(
                        members, GossipReactiveDiscoveryClient.class, SimpleReactiveDiscoveryClient.class)
                ? updateFromCatalog(members)
                : null;
        isStandard = merged.isPresent() || directUpdate != null;
    }

    /**
     * Reads the catalog unless the service has fixed addresses. The reactive client is slow for
     * large services, because it emits instances one by one.
     */
    private Mono<Void> updateFromCatalog(List<ReactiveDiscoveryClient> members) {
        return Flux.fromIterable(members)
                .ofType(SimpleReactiveDiscoveryClient.class)
                .concatMap(fixed -> fixed.getInstances(name))
                .hasElements()
                .flatMap(hasFixed -> !hasFixed && useCatalog() ? Mono.empty() : update);
    }

    private boolean useCatalog() {
        return lookup.node.isCatalogReady(name) && lookup.service.useGossip(lookup.node.awaitCatalog(name));
    }

    @Override
    public Flux<ServiceInstance> getInstances(String service) {
        if (!service.equals(name)) {
            lookup.asksForOtherServices = true;
            return client.getInstances(service);
        }
        if (isStandard
                && !lookup.hasStandardClient
                && InstanceLookup.STACK.getCallerClass() == DiscoveryClientServiceInstanceListSupplier.class) {
            lookup.hasStandardClient = true;
        }
        Optional<Scope> ofRun = lookup.joinRun(directUpdate);
        return Flux.deferContextual(context ->
                offer(ofRun.orElseGet(() -> lookup.widestScope(() -> IncomingRequest.isFailoverOf(name, context)))));
    }

    private Flux<ServiceInstance> offer(Scope scope) {
        return (directUpdate == null ? update : directUpdate)
                .thenMany(Flux.defer(() -> Flux.fromIterable(lookup.offer(scope))));
    }

    @Override
    public Flux<String> getServices() {
        return client.getServices();
    }

    @Override
    public String description() {
        return client.description();
    }
}
