package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.internal.calls.balancer.Balancer;
import io.gossipdiscovery.internal.calls.balancer.CandidateSubset;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.spring.internal.discovery.ServiceBalancer;
import io.gossipdiscovery.spring.internal.loadbalancer.InstanceLookup.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DiscoveryClientServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Chooses the instance for each call, and passes it to Spring's round-robin balancer as a list of
 * one. The application's {@link ServiceInstanceListSupplier} chain runs first, so hints, API
 * versions, sticky sessions and weights work as usual. The {@link Balancer} then chooses among the
 * remaining instances. Thread-safe.
 */
final class GossipLoadBalancer extends DelegatingServiceInstanceListSupplier {
    private final ServiceBalancer service;
    private final InstanceLookup lookup;
    private final CallReporter reporter;

    /**
     * The application's chain of instance suppliers, which applies rules such as hints and sticky
     * sessions. Spring's outer suppliers for retries and zone preference are stripped off, because
     * the {@link Balancer} does their work, and so is a cache with only discovery behind it.
     */
    private final ServiceInstanceListSupplier rules;

    /**
     * A fast path that refreshes the list of instances without calling the application's instance
     * suppliers ({@link #rules}). It is null unless a lookup has shown that those suppliers neither
     * filter instances nor use another registry.
     */
    private volatile @Nullable Mono<Void> updateWithoutRules;

    /**
     * The input for one load balancing decision: the request, the instances already tried, and
     * whether the call must stay in this site.
     */
    private record Attempt(Request<?> request, List<Target> tried, boolean staysInSite) {
        Scope scope(CandidateSubset offer) {
            return new Scope(offer, staysInSite);
        }
    }

    GossipLoadBalancer(
            ServiceInstanceListSupplier supplier,
            ServiceBalancer service,
            InstanceLookup lookup,
            CallReporter reporter,
            LoadBalancerZoneConfig zone) {
        super(supplier);
        this.service = service;
        this.lookup = lookup;
        this.reporter = reporter;
        ServiceInstanceListSupplier inner = supplier;
        boolean isCached = false;
        // Bypass Spring's retry, caching and zone suppliers, because the Balancer does their work.
        // Compare exact classes, because a subclass may filter instances in its own way and must
        // still be called.
        while (inner.getClass() == RetryAwareServiceInstanceListSupplier.class
                || inner.getClass() == CachingServiceInstanceListSupplier.class
                || inner.getClass() == ZonePreferenceServiceInstanceListSupplier.class) {
            if (inner instanceof ZonePreferenceServiceInstanceListSupplier) {
                service.preferZone(zone.getZone());
            }
            isCached |= inner instanceof CachingServiceInstanceListSupplier;
            inner = ((DelegatingServiceInstanceListSupplier) inner).getDelegate();
        }
        // The application's own suppliers may be expensive, so they keep a cache.
        this.rules = isCached
                        && !lookup.cacheTime.isZero()
                        && inner.getClass() != DiscoveryClientServiceInstanceListSupplier.class
                ? new CachingServiceInstanceListSupplier(inner, lookup.cache)
                : inner;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return delegate.get();
    }

    @Override
    @SuppressWarnings("rawtypes")
    public Flux<List<ServiceInstance>> get(Request request) {
        return Mono.deferContextual(context -> {
                    WebClientCancellation.reportTo(reporter, request, context);
                    return choose(attempt(request, context));
                })
                .flux();
    }

    private Attempt attempt(Request<?> request, ContextView context) {
        List<Target> tried = new ArrayList<>(GatewayAttempts.tried(request));
        if (request.getContext() instanceof RetryableRequestContext retry
                && retry.getPreviousServiceInstance() != null) {
            tried.add(ServiceBalancer.targetOf(retry.getPreviousServiceInstance()));
        }
        boolean staysInSite = lookup.hasOtherSites()
                && (FailoverHeader.isIn(request, service.service())
                        || IncomingRequest.isFailoverOf(service.service(), context));
        return new Attempt(request, tried, staysInSite);
    }

    private Mono<List<ServiceInstance>> choose(Attempt attempt) {
        return pick(attempt).map(instance -> {
            reporter.follow();
            if (instance.isPresent() && !attempt.tried.isEmpty()) {
                service.retries.increment();
            }
            return instance.map(List::of).orElse(List.of());
        });
    }

    private Mono<Optional<ServiceInstance>> pick(Attempt attempt) {
        Mono<Void> update = updateWithoutRules;
        return update == null
                ? applyRules(attempt, CandidateSubset.PREFERRED).flatMap(left -> pickOrWiden(attempt, left))
                : update.then(Mono.fromSupplier(() -> pickOfAll(attempt)));
    }

    private Optional<ServiceInstance> pickOfAll(Attempt attempt) {
        return pick(attempt, lookup.offer(attempt.scope(CandidateSubset.ALL)));
    }

    private Optional<ServiceInstance> pick(Attempt attempt, List<ServiceInstance> left) {
        return service.balancer().pick(left, attempt.tried, System.nanoTime());
    }

    /**
     * Picks among the preferred instances that have passed the application's supplier chain. If
     * none of them is healthy, the chain gets all instances that accept connections, and if none
     * pass at all, it gets every instance.
     */
    private Mono<Optional<ServiceInstance>> pickOrWiden(Attempt attempt, List<ServiceInstance> preferred) {
        var picked = service.balancer().pickIfHealthy(preferred, attempt.tried, System.nanoTime());
        if (picked.isPresent()) {
            return Mono.just(picked);
        }
        return ifWider(attempt, CandidateSubset.CONNECTABLE, CandidateSubset.PREFERRED)
                .filter(left -> !left.isEmpty())
                .switchIfEmpty(
                        preferred.isEmpty()
                                ? ifWider(attempt, CandidateSubset.ALL, CandidateSubset.CONNECTABLE)
                                : Mono.empty())
                .defaultIfEmpty(preferred)
                .map(left -> pick(attempt, left));
    }

    /**
     * Runs the chain of {@code ServiceInstanceListSupplier}s again on a larger set of instances.
     * Completes empty if the new set is no larger, because suppliers may be stateful and must not
     * run twice on the same list.
     *
     * @param offer selects the instances for this run
     * @param previous selected the instances for the previous run
     */
    private Mono<List<ServiceInstance>> ifWider(Attempt attempt, CandidateSubset offer, CandidateSubset previous) {
        return lookup.offer(attempt.scope(offer)).size()
                        > lookup.offer(attempt.scope(previous)).size()
                ? applyRules(attempt, offer)
                : Mono.empty();
    }

    private Mono<List<ServiceInstance>> applyRules(Attempt attempt, CandidateSubset offer) {
        return lookup.run(() -> rules.get(attempt.request), attempt.scope(offer))
                .doOnNext(result -> {
                    if (lookup.hasStandardClient
                            && rules.getClass() == DiscoveryClientServiceInstanceListSupplier.class) {
                        updateWithoutRules = result.directUpdate();
                    }
                })
                .map(result -> service.balancer().intern(result.instances()));
    }
}
