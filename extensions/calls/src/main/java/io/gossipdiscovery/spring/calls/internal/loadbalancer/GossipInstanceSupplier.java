package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.calls.internal.balancer.CandidateSubset;
import io.gossipdiscovery.internal.common.BackgroundLog;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.discovery.LazyCopyList;
import io.gossipdiscovery.spring.internal.loadbalancer.LoadBalancerDefaults;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.spi.RegistryMerger;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.core.DiscoveryClientServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Replaces the discovery-based supplier at the base of Spring's predefined supplier chains. It updates the
 * {@link ServiceBalancer}, and supplies the preferred instances that are not ejected. Unlike a {@link DiscoveryClient},
 * it can therefore supply the fallback when the registered instances refuse connections. Thread-safe.
 *
 * @param update brings the instances of {@code service} up to date, and then emits any value
 */
record GossipInstanceSupplier(ServiceBalancer service, Mono<?> update)
        implements ServiceInstanceListSupplier, AopInfrastructureBean {

    private static final Logger log = BackgroundLog.getLogger(GossipInstanceSupplier.class);

    /**
     * Returns the supplier for a service's context, or empty if the application has a discovery client of its own, whose
     * rules must not be bypassed.
     *
     * @param discovery Spring's supplier, which asks the reactive discovery client or the blocking one
     */
    static Optional<GossipInstanceSupplier> replacing(
            ServiceInstanceListSupplier discovery, boolean isReactive, ApplicationContext context) {
        ServiceBalancer service = context.getBean(ServiceBalancer.class);
        Object client =
                isReactive ? context.getBean(ReactiveDiscoveryClient.class) : context.getBean(DiscoveryClient.class);
        if (!hasOnlyGossipAndFixedAddresses(client)) {
            return merged(client, service.service(), context)
                    .map(it -> new GossipInstanceSupplier(service, it.doOnNext(service::useMerged)));
        }
        GossipNode node = context.getBean(NodeLifecycle.class);
        return Optional.of(new GossipInstanceSupplier(
                service, discovery.get().next().doOnNext(found -> {
                    if (found.isEmpty() || found.get(0) instanceof GossipServiceInstance) {
                        service.useGossip(node.catalog());
                    } else {
                        service.useFixed(found);
                    }
                })));
    }

    /**
     * Returns whether the client is Spring's composite client and contains only the gossip client and, optionally, the
     * simple discovery client. Classes are compared exactly, because a subclass or a proxy may filter instances.
     */
    private static boolean hasOnlyGossipAndFixedAddresses(Object client) {
        if (client.getClass() == CompositeDiscoveryClient.class) {
            return hasOnly(
                    ((CompositeDiscoveryClient) client).getDiscoveryClients(),
                    GossipDiscoveryClient.class,
                    SimpleDiscoveryClient.class);
        }
        return client.getClass() == ReactiveCompositeDiscoveryClient.class
                && hasOnly(
                        ((ReactiveCompositeDiscoveryClient) client).getDiscoveryClients(),
                        GossipReactiveDiscoveryClient.class,
                        SimpleReactiveDiscoveryClient.class);
    }

    private static boolean hasOnly(List<?> members, Class<?> gossip, Class<?> fixed) {
        return members.stream().anyMatch(it -> it.getClass() == gossip)
                && members.stream().allMatch(it -> it.getClass() == gossip || it.getClass() == fixed);
    }

    /**
     * Returns a lookup that merges the instances of both registries during a migration, or empty if no migration
     * applies. As in Spring's supplier, a failed lookup yields an empty list.
     */
    private static Optional<Mono<List<Candidate<ServiceInstance>>>> merged(
            Object client, String service, ApplicationContext context) {
        Environment environment = Objects.requireNonNull(context.getParent()).getEnvironment();
        Duration cacheTime = LoadBalancerDefaults.replacedCacheTime(environment);
        Duration timeout = DurationStyle.detectAndParse(
                environment.getProperty(DiscoveryClientServiceInstanceListSupplier.SERVICE_DISCOVERY_TIMEOUT, "30s"));
        return Optional.ofNullable(context.getBeanProvider(RegistryMerger.class).getIfAvailable())
                .flatMap(merger -> client instanceof DiscoveryClient blocking
                        ? merger.source(blocking, service, cacheTime).map(Mono::fromSupplier)
                        : merger.reactiveSource((ReactiveDiscoveryClient) client, service, cacheTime))
                .map(lookup -> lookup.timeout(timeout)
                        .doOnError(e -> log.error("Could not look up the instances of {}", service, e))
                        .onErrorReturn(List.of()));
    }

    @Override
    public String getServiceId() {
        return service.service();
    }

    /** Returns a list that the next supplier may change, as it can with other registries. */
    @Override
    public Flux<List<ServiceInstance>> get() {
        return list(CandidateSubset.PREFERRED)
                .<List<ServiceInstance>>map(LazyCopyList::new)
                .flux();
    }

    Mono<List<ServiceInstance>> list(CandidateSubset subset) {
        return update.map(any -> service.balancer().offer(subset, System.nanoTime()));
    }
}
