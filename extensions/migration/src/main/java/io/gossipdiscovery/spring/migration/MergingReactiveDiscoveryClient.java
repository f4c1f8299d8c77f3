package io.gossipdiscovery.spring.migration;

import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClient;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Returns the instances of gossip and of another registry through Spring Cloud's reactive API. See
 * {@link MergingDiscoveryClient}.
 */
final class MergingReactiveDiscoveryClient extends ReactiveCompositeDiscoveryClient {
    private final CompositeMembers<ReactiveDiscoveryClient> clients;
    private final GossipRegistryMerger merger;
    private final MergedListCache lists;

    private MergingReactiveDiscoveryClient(
            List<ReactiveDiscoveryClient> all,
            CompositeMembers<ReactiveDiscoveryClient> clients,
            GossipRegistryMerger merger,
            @Nullable Duration kept) {
        super(new ArrayList<>(all));
        this.clients = clients;
        this.merger = merger;
        this.lists = merger.newLists(clients.prefersGossip(), kept);
    }

    /** If the composite has gossip and another registry, makes a merging client its only member. */
    static void install(
            ReactiveCompositeDiscoveryClient composite, Supplier<GossipRegistryMerger> merger) {
        List<ReactiveDiscoveryClient> all = composite.getDiscoveryClients();
        CompositeMembers.of(
                        all,
                        GossipReactiveDiscoveryClient.class,
                        SimpleReactiveDiscoveryClient.class)
                .map(
                        members ->
                                new MergingReactiveDiscoveryClient(
                                        all, members, merger.get(), null))
                .ifPresent(
                        merging -> {
                            all.clear();
                            all.add(merging);
                        });
    }

    /**
     * Returns a client for the load balancer of one service, which keeps the other registry's
     * answer for a time.
     */
    ReactiveDiscoveryClient withCache(Duration time) {
        return new MergingReactiveDiscoveryClient(getDiscoveryClients(), clients, merger, time);
    }

    @Override
    public Flux<ServiceInstance> getInstances(String service) {
        // Gossip's own client waits for a starting node without blocking, so the merge need not.
        Mono<List<ServiceInstance>> known =
                clients.gossip()
                        .getInstances(service)
                        .then(Mono.fromSupplier(() -> lists.known(service)));
        return first(clients.before(), service)
                .concatWith(known)
                .concatWith(Mono.defer(() -> ask(service)))
                .concatWith(first(clients.after(), service))
                .filter(found -> !found.isEmpty())
                .next()
                .flatMapIterable(found -> found);
    }

    private Mono<List<ServiceInstance>> ask(String service) {
        return first(clients.others(), merger.nameInOtherRegistry(service))
                .defaultIfEmpty(List.of())
                .map(theirs -> lists.answered(service, theirs))
                .onErrorResume(
                        failure -> {
                            List<ServiceInstance> rest = lists.failed(service, failure);
                            return rest.isEmpty() ? Mono.error(failure) : Mono.just(rest);
                        });
    }

    private static Mono<List<ServiceInstance>> first(
            List<ReactiveDiscoveryClient> clients, String service) {
        return Flux.fromIterable(clients)
                .concatMap(client -> client.getInstances(service).collectList())
                .filter(found -> !found.isEmpty())
                .next();
    }
}
