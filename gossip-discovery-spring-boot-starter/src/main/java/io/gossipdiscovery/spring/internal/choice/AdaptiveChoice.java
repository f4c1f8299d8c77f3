package io.gossipdiscovery.spring.internal.choice;

import io.gossipdiscovery.routing.Balancer;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.spring.internal.migration.Migration;
import io.gossipdiscovery.spring.node.GossipNode;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;

import reactor.core.publisher.Flux;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Shortens the list that the application's suppliers have made to the one instance that gets the
 * call. Spring's round robin then takes that one. So hints, API versions, sticky sessions and
 * retries decide first, as they do without us.
 */
final class AdaptiveChoice extends DelegatingServiceInstanceListSupplier {
    private final GossipNode node;
    private final Balancer balancer;
    private final Migration migration;

    /** Supplies the instances of all zones. Null unless the last filter is the zone preference. */
    private final @Nullable ServiceInstanceListSupplier allZones;

    AdaptiveChoice(
            ServiceInstanceListSupplier supplier,
            GossipNode node,
            Balancer balancer,
            Migration migration) {
        super(supplier);
        this.node = node;
        this.balancer = balancer;
        this.migration = migration;
        this.allZones = withoutZonePreference(supplier);
    }

    private static @Nullable ServiceInstanceListSupplier withoutZonePreference(
            ServiceInstanceListSupplier supplier) {
        if (!(supplier instanceof DelegatingServiceInstanceListSupplier outer)) {
            return null;
        }
        // A subclass may have rules of its own.
        Class<?> type = supplier.getClass();
        if (type == RetryAwareServiceInstanceListSupplier.class
                || type == CachingServiceInstanceListSupplier.class) {
            return withoutZonePreference(outer.getDelegate());
        }
        return type == ZonePreferenceServiceInstanceListSupplier.class ? outer.getDelegate() : null;
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
        return delegate.get();
    }

    @Override
    @SuppressWarnings("rawtypes")
    public Flux<List<ServiceInstance>> get(Request request) {
        Flux<List<ServiceInstance>> lists = delegate.get(request);
        ServiceInstanceListSupplier wider = allZones;
        if (wider == null) {
            return lists.map(this::choose);
        }
        return lists.next()
                .flatMapMany(
                        own ->
                                areSick(own)
                                        ? wider.get(request).map(all -> forRetry(all, request))
                                        : Flux.just(own))
                .map(this::choose);
    }

    private boolean areSick(List<ServiceInstance> instances) {
        long now = System.nanoTime();
        return !instances.isEmpty()
                && instances.stream().allMatch(it -> balancer.isSick(migration.targetOf(it), now));
    }

    /** Leaves out the instance of the previous attempt, if the application's suppliers do that. */
    private List<ServiceInstance> forRetry(
            List<ServiceInstance> all, @Nullable Request<?> request) {
        if (delegate instanceof RetryAwareServiceInstanceListSupplier
                && request != null
                && request.getContext() instanceof RetryableRequestContext context) {
            List<ServiceInstance> others = new ArrayList<>(all);
            others.remove(context.getPreviousServiceInstance());
            return others.isEmpty() ? all : others;
        }
        return all;
    }

    private List<ServiceInstance> choose(List<ServiceInstance> instances) {
        if (instances.isEmpty() || hasWeights(instances)) {
            return instances;
        }
        long now = System.nanoTime();
        balancer.update(node.catalog(), getServiceId(), now);
        return List.of(balancer.choose(instances, migration::targetOf, now));
    }

    /** A supplier gives an instance more weight by listing it several times. */
    private boolean hasWeights(List<ServiceInstance> instances) {
        Set<Target> seen = new HashSet<>();
        for (ServiceInstance instance : instances) {
            if (!seen.add(migration.targetOf(instance))) {
                return true;
            }
        }
        return false;
    }
}
