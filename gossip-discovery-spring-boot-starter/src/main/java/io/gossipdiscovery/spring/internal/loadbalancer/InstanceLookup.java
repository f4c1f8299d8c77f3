package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.balancer.Offer;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.spi.RegistryMerger;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClient;

import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Wraps the discovery clients that Spring Cloud LoadBalancer uses for one service. Each lookup
 * updates the {@link ServiceBalancer} with the current instances. An {@link Offer} determines
 * whether the lookup returns only the highest-priority instances or lower priorities as well.
 * Thread-safe.
 */
public final class InstanceLookup {
    private final GossipNode node;
    private final GossipDiscoveryClient gossip;
    private final ServiceBalancer service;
    private final @Nullable RegistryMerger merger;
    private final Duration cacheTime;

    /**
     * The parameters of the instance lookup that this thread is running. They need a thread-local,
     * because Spring's suppliers and the discovery client API cannot pass them along.
     */
    private final ThreadLocal<Query> current = new ThreadLocal<>();

    /**
     * The running lookups that also ask for lower priorities. This set is used if a {@code
     * ServiceInstanceListSupplier} switches threads, so that the thread-local {@link #current} is
     * not available. The supplier then gets enough instances to satisfy any of these lookups.
     */
    private final Set<Query> widerQueries = ConcurrentHashMap.newKeySet();

    /**
     * The parameters of one instance lookup. They say whether to return lower priorities as well as
     * the preferred ones, and whether to exclude instances in other sites.
     */
    static final class Query {
        final Offer offer;
        final boolean staysInSite;

        /**
         * A shortcut with which the load balancer can refresh the service's instances without going
         * through Spring's instance list supplier. The discovery client wrapper stores it here
         * while it handles this query. Null if instances may come from a source other than gossip
         * or static configuration.
         */
        volatile @Nullable Mono<Void> quickUpdate;

        Query(Offer offer, boolean staysInSite) {
            this.offer = offer;
            this.staysInSite = staysInSite;
        }
    }

    /**
     * Creates the lookup for one service.
     *
     * @param merger merges the instances found through gossip with those of another registry, such
     *     as Eureka. Null if no extension provides a merger
     * @param cacheTime how long the load balancer caches the other registry's instances
     */
    public InstanceLookup(
            GossipNode node,
            GossipDiscoveryClient gossip,
            ServiceBalancer service,
            @Nullable RegistryMerger merger,
            Duration cacheTime) {
        this.node = node;
        this.gossip = gossip;
        this.service = service;
        this.merger = merger;
        this.cacheTime = cacheTime;
    }

    /**
     * Subscribes to an instance supplier, and returns the first list that it emits.
     *
     * <p>The query tells the supplier's discovery client which instances to return, for example
     * only the preferred ones. It is passed in a thread-local. If the supplier switches threads,
     * the client cannot tell which query it is serving, so it uses the broadest of the queries in
     * progress.
     */
    Mono<List<ServiceInstance>> ask(Supplier<Flux<List<ServiceInstance>>> supplier, Query query) {
        return new Mono<>() {
            @Override
            public void subscribe(CoreSubscriber<? super List<ServiceInstance>> subscriber) {
                current.set(query);
                if (query.offer != Offer.PREFERRED) {
                    widerQueries.add(query);
                }
                try {
                    Flux.defer(supplier)
                            .next()
                            // Remove the query from the thread-local before emitting the result.
                            // The subscriber may make its HTTP call on this thread, and any
                            // instance lookup during that call would otherwise reuse the query.
                            .doOnEach(any -> close(query))
                            .doOnCancel(() -> widerQueries.remove(query))
                            .subscribe(subscriber);
                } finally {
                    current.remove();
                }
            }
        };
    }

    private void close(Query query) {
        current.remove();
        widerQueries.remove(query);
    }

    private Offer offerFor(@Nullable Query query) {
        return query != null
                ? query.offer
                : widerQueries.stream()
                        .map(it -> it.offer)
                        .max(Comparator.naturalOrder())
                        .orElse(Offer.PREFERRED);
    }

    /** Returns whether calls to this service can go to another site at all. */
    boolean hasOtherSites() {
        return !node.catalog().remote(service.service()).isEmpty();
    }

    List<ServiceInstance> offer(Offer offer, boolean staysInSite) {
        return allowed(service.balancer().offer(offer, System.nanoTime()), staysInSite);
    }

    static List<ServiceInstance> allowed(List<ServiceInstance> all, boolean staysInSite) {
        return staysInSite
                ? all.stream().filter(it -> !ServiceInstances.isRemote(it)).toList()
                : all;
    }

    private void use(List<ServiceInstance> found) {
        // The instances came from gossip if the gossip client returns the same list. Do not ask
        // that client while the node is still joining, because the call would block. Instances
        // found at that stage came from another discovery client anyway.
        if (node.isCatalogReady(service.service())
                && found.equals(gossip.getInstances(service.service()))) {
            service.useGossip(node.catalog());
        } else {
            service.useOther(found, node.catalog());
        }
    }

    /**
     * Wraps the application's discovery client, so that a lookup of this service returns the
     * instances that the load balancer should choose from. For example, it normally omits instances
     * to which this application cannot connect. Lookups of other services are passed through.
     */
    public DiscoveryClient wrap(DiscoveryClient client) {
        String name = service.service();
        Optional<Supplier<List<Candidate<ServiceInstance>>>> merged =
                merger == null ? Optional.empty() : merger.source(client, name, cacheTime);
        Runnable update =
                merged.isPresent()
                        ? () -> service.useMerged(merged.get().get())
                        : () -> use(client.getInstances(name));
        boolean isQuick =
                client.getClass() == CompositeDiscoveryClient.class
                        && hasOnly(
                                ((CompositeDiscoveryClient) client).getDiscoveryClients(),
                                GossipDiscoveryClient.class,
                                SimpleDiscoveryClient.class);
        return new DiscoveryClient() {
            @Override
            public List<ServiceInstance> getInstances(String asked) {
                if (!asked.equals(name)) {
                    return client.getInstances(asked);
                }
                Query query = current.get();
                update.run();
                if (query != null) {
                    query.quickUpdate = isQuick ? Mono.fromRunnable(update) : null;
                }
                boolean staysInSite =
                        query == null
                                ? hasOtherSites() && FailoverHeader.hasArrived(name)
                                : query.staysInSite;
                // Return a mutable copy, because a supplier may change the list, as it can with
                // other registries.
                return new ArrayList<>(offer(offerFor(query), staysInSite));
            }

            @Override
            public List<String> getServices() {
                return client.getServices();
            }

            @Override
            public String description() {
                return client.description();
            }
        };
    }

    /** Does the same as {@link #wrap(DiscoveryClient)} for a reactive client. */
    public ReactiveDiscoveryClient wrap(ReactiveDiscoveryClient client) {
        String name = service.service();
        Optional<Mono<List<Candidate<ServiceInstance>>>> merged =
                merger == null ? Optional.empty() : merger.reactiveSource(client, name, cacheTime);
        Mono<Void> update =
                merged.isPresent()
                        ? merged.get().doOnNext(service::useMerged).then()
                        : Mono.defer(() -> client.getInstances(name).collectList())
                                .doOnNext(this::use)
                                .then();
        Mono<Void> quickUpdate = quickUpdate(client, update);
        return new ReactiveDiscoveryClient() {
            @Override
            public Flux<ServiceInstance> getInstances(String asked) {
                if (!asked.equals(name)) {
                    return client.getInstances(asked);
                }
                Query query = current.get();
                if (query != null) {
                    query.quickUpdate = quickUpdate;
                }
                return Flux.deferContextual(
                        context -> {
                            Offer offer = offerFor(query);
                            boolean staysInSite =
                                    query == null
                                            ? hasOtherSites()
                                                    && FailoverHeader.hasArrived(name, context)
                                            : query.staysInSite;
                            return (quickUpdate == null ? update : quickUpdate)
                                    .thenMany(
                                            Flux.defer(
                                                    () ->
                                                            Flux.fromIterable(
                                                                    offer(offer, staysInSite))));
                        });
            }

            @Override
            public Flux<String> getServices() {
                return client.getServices();
            }

            @Override
            public String description() {
                return client.description();
            }
        };
    }

    /**
     * Returns a {@code Mono} that refreshes the service's instances directly from the catalog, and
     * falls back to {@code update} if it cannot. This bypasses the reactive client, which is slow
     * for large services because it emits instances one by one. Returns null if the client may have
     * sources other than gossip and static configuration.
     */
    private @Nullable Mono<Void> quickUpdate(ReactiveDiscoveryClient client, Mono<Void> update) {
        if (client.getClass() != ReactiveCompositeDiscoveryClient.class) {
            return null;
        }
        List<ReactiveDiscoveryClient> members =
                ((ReactiveCompositeDiscoveryClient) client).getDiscoveryClients();
        if (!hasOnly(
                members,
                GossipReactiveDiscoveryClient.class,
                SimpleReactiveDiscoveryClient.class)) {
            return null;
        }
        return Flux.fromStream(
                        () ->
                                members.stream()
                                        .filter(SimpleReactiveDiscoveryClient.class::isInstance))
                .concatMap(fixed -> fixed.getInstances(service.service()))
                .hasElements()
                .flatMap(
                        hasFixed ->
                                !hasFixed
                                                && node.isCatalogReady(service.service())
                                                && service.useGossip(
                                                        node.awaitCatalog(service.service()))
                                        ? Mono.empty()
                                        : update);
    }

    /**
     * Returns whether a composite client contains only the gossip client and the one for fixed
     * addresses. Exact classes are compared, because a subclass or a proxy may behave differently.
     */
    private static boolean hasOnly(List<?> members, Class<?> gossip, Class<?> fixed) {
        return members.stream().anyMatch(it -> it.getClass() == gossip)
                && members.stream()
                        .allMatch(it -> it.getClass() == gossip || it.getClass() == fixed);
    }
}
