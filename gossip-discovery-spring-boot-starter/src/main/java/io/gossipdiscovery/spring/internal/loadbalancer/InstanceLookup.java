package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.calls.balancer.CandidateSubset;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.spi.RegistryMerger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Connects the {@link ServiceBalancer} of one service to both ends of the application's chain of
 * {@code ServiceInstanceListSupplier}s. Thread-safe.
 *
 * <p>{@link GossipLoadBalancer} starts a {@linkplain #run run} of the chain. At its other end, the
 * chain asks a {@link BalancerDiscoveryClient} or a {@link BalancerReactiveDiscoveryClient}, which
 * updates the balancer and returns the instances of one {@link CandidateSubset}.
 *
 * <p>One run with all instances would not do, because a supplier may narrow the list to a single
 * instance, as sticky sessions do, and would then keep an ejected one. The first run therefore gets
 * only the preferred instances. The chain runs again, with more, only if it has left no healthy
 * one.
 *
 * <p>Neither the suppliers nor {@link DiscoveryClient} can pass on an argument, so the client finds
 * its run in a thread-local. If a supplier has changed the thread, the client serves the widest
 * offer that any current run asks for.
 */
public final class InstanceLookup {

    /**
     * Tells a discovery client whether the application has wrapped it, which nothing else reveals.
     */
    static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    public final LoadBalancerCacheManager cache;
    final GossipNode node;
    final ServiceBalancer service;
    private final GossipDiscoveryClient gossip;
    private final @Nullable RegistryMerger merger;
    final Duration cacheTime;

    private final ThreadLocal<Run> current = new ThreadLocal<>();

    /** The current runs that ask for more than the preferred instances. */
    private final Set<Run> widerRuns = ConcurrentHashMap.newKeySet();

    /**
     * Whether Spring's supplier gets the instances from discovery without any code of the
     * application in between.
     */
    volatile boolean hasStandardClient;

    /** Whether the chain has looked up another service, as it does to serve an alias. */
    volatile boolean asksForOtherServices;

    /** Which instances the chain gets. */
    record Scope(CandidateSubset offer, boolean staysInSite) {}

    /**
     * The outcome of a run.
     *
     * @param directUpdate updates the balancer as the run did, but without the chain. Null unless
     *     the chain has asked a client whose only sources are gossip and fixed addresses
     */
    record Result(List<ServiceInstance> instances, @Nullable Mono<Void> directUpdate) {}

    private static final class Run {
        final Scope scope;
        volatile @Nullable Mono<Void> directUpdate;

        Run(Scope scope) {
            this.scope = scope;
        }
    }

    /**
     * Creates the lookup for one service.
     *
     * @param merger merges the instances found through gossip with those of another registry, such
     *     as Eureka. Null if no extension provides a merger
     * @param cacheTime how long the load balancer caches the instances of the other registry, and
     *     of the application's own suppliers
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
        cache = new SupplierCache(this::currentOffer, node::catalog, cacheTime, System::nanoTime);
    }

    /**
     * Only the chain itself learns of a change in another registry or another service, so such
     * instances always count as changed.
     */
    private List<ServiceInstance> currentOffer() {
        boolean isCurrent = service.followGossip(node.catalog());
        Run run = current.get();
        List<ServiceInstance> offer = offer(run == null ? widestScope(() -> true) : run.scope);
        return (isCurrent || offer.isEmpty()) && !asksForOtherServices ? offer : new ArrayList<>(offer);
    }

    /** Returns the client that the chain asks in place of the application's. */
    public DiscoveryClient wrap(DiscoveryClient client) {
        return new BalancerDiscoveryClient(
                client,
                this,
                Optional.ofNullable(merger).flatMap(it -> it.source(client, service.service(), cacheTime)));
    }

    /** Returns the client that the chain asks in place of the application's. */
    public ReactiveDiscoveryClient wrap(ReactiveDiscoveryClient client) {
        return new BalancerReactiveDiscoveryClient(
                client,
                this,
                Optional.ofNullable(merger).flatMap(it -> it.reactiveSource(client, service.service(), cacheTime)));
    }

    /** Subscribes to the chain, and returns the first list that it emits. */
    Mono<Result> run(Supplier<Flux<List<ServiceInstance>>> chain, Scope scope) {
        return new Mono<>() {
            @Override
            public void subscribe(CoreSubscriber<? super Result> subscriber) {
                Run run = new Run(scope);
                current.set(run);
                if (scope.offer != CandidateSubset.PREFERRED) {
                    widerRuns.add(run);
                }
                try {
                    Flux.defer(chain)
                            .next()
                            // The subscriber may make its call on this thread, and a lookup during
                            // that call must not find this run.
                            .doOnEach(any -> end(run))
                            .doOnCancel(() -> widerRuns.remove(run))
                            // A supplier may return a list that it has cached for another call.
                            .map(it -> new Result(allowed(it, scope), run.directUpdate))
                            .subscribe(subscriber);
                } finally {
                    current.remove();
                }
            }
        };
    }

    private void end(Run run) {
        current.remove();
        widerRuns.remove(run);
    }

    /**
     * Tells the run on this thread how to update the balancer directly, and returns its scope.
     * Returns empty if this thread has no run.
     */
    Optional<Scope> joinRun(@Nullable Mono<Void> directUpdate) {
        Run run = current.get();
        if (run == null) {
            return Optional.empty();
        }
        run.directUpdate = directUpdate;
        return Optional.of(run.scope);
    }

    /**
     * Returns the scope for a thread that has no run.
     *
     * @param hasFailedOver tells whether the incoming request has come from another site
     */
    Scope widestScope(BooleanSupplier hasFailedOver) {
        CandidateSubset offer = widerRuns.stream()
                .map(it -> it.scope.offer)
                .max(Comparator.naturalOrder())
                .orElse(CandidateSubset.PREFERRED);
        return new Scope(offer, hasOtherSites() && hasFailedOver.getAsBoolean());
    }

    /** Returns whether calls to this service can go to another site at all. */
    boolean hasOtherSites() {
        return !node.catalog().remote(service.service()).isEmpty();
    }

    List<ServiceInstance> offer(Scope scope) {
        return allowed(service.balancer().offer(scope.offer, System.nanoTime()), scope);
    }

    private static List<ServiceInstance> allowed(List<ServiceInstance> all, Scope scope) {
        return scope.staysInSite
                ? all.stream().filter(it -> !ServiceInstances.isRemote(it)).toList()
                : all;
    }

    /** Updates the balancer with the instances that the application's client has found. */
    void use(List<ServiceInstance> found) {
        // The instances came from gossip if the gossip client returns the same list. Do not ask
        // that client while the node is still joining, because the call would block. Instances
        // found at that stage came from another discovery client anyway.
        if (node.isCatalogReady(service.service()) && found.equals(gossip.getInstances(service.service()))) {
            service.useGossip(node.catalog());
        } else {
            service.useOther(found, node.catalog());
        }
    }

    /**
     * Returns whether a composite client contains only the gossip client and the one for fixed
     * addresses. Exact classes are compared, because a subclass or a proxy may behave differently.
     */
    static boolean hasOnly(List<?> members, Class<?> gossip, Class<?> fixed) {
        return members.stream().anyMatch(it -> it.getClass() == gossip)
                && members.stream().allMatch(it -> it.getClass() == gossip || it.getClass() == fixed);
    }
}
