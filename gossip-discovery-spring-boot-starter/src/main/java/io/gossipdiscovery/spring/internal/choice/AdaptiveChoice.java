package io.gossipdiscovery.spring.internal.choice;

import io.gossipdiscovery.routing.Balancer;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.spring.internal.migration.Migration;
import io.gossipdiscovery.spring.node.GossipNode;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.RetryAwareServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ZonePreferenceServiceInstanceListSupplier;

import reactor.core.publisher.Flux;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Shortens the list that the application's suppliers have made to the one instance that gets the
 * call. Spring's round robin then takes that one. So hints, API versions, sticky sessions and
 * retries decide first, as they do without us.
 */
final class AdaptiveChoice extends DelegatingServiceInstanceListSupplier {
    private final GossipNode node;
    private final Balancer balancer;
    private final FailedRequests failed;
    private final Migration migration;

    /** Supplies the instances of all zones. Null unless the last filter is the zone preference. */
    private final @Nullable ServiceInstanceListSupplier allZones;

    AdaptiveChoice(
            ServiceInstanceListSupplier supplier,
            GossipNode node,
            Balancer balancer,
            FailedRequests failed,
            Migration migration) {
        super(supplier);
        this.node = node;
        this.balancer = balancer;
        this.failed = failed;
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
        if (wider != null) {
            lists =
                    lists.next()
                            .flatMapMany(
                                    own ->
                                            !own.isEmpty() && own.stream().allMatch(this::isSick)
                                                    ? wider.get(request).map(all -> widen(own, all))
                                                    : Flux.just(own));
        }
        return lists.map(instances -> choose(instances, request));
    }

    /** Adds the instances that may do better. If the requests are at fault, none does. */
    private List<ServiceInstance> widen(List<ServiceInstance> own, List<ServiceInstance> all) {
        return Stream.concat(own.stream(), all.stream().filter(it -> !isSick(it))).toList();
    }

    private boolean isSick(ServiceInstance instance) {
        return balancer.isSick(migration.targetOf(instance), System.nanoTime());
    }

    private List<ServiceInstance> choose(
            List<ServiceInstance> instances, @Nullable Request<?> request) {
        if (instances.isEmpty() || hasWeights(instances)) {
            return instances;
        }
        long now = System.nanoTime();
        balancer.update(node.catalog(), getServiceId(), now);
        List<ServiceInstance> untried = without(failed.take(request, now), instances);
        return List.of(balancer.choose(untried, migration::targetOf, now));
    }

    /**
     * Leaves out the instances of earlier attempts, the latest first, while one remains that is not
     * sick.
     */
    private List<ServiceInstance> without(List<Target> tried, List<ServiceInstance> instances) {
        List<ServiceInstance> left = instances;
        for (int i = tried.size() - 1; i >= 0; i--) {
            Target target = tried.get(i);
            List<ServiceInstance> others =
                    left.stream().filter(it -> !migration.targetOf(it).equals(target)).toList();
            if (!others.stream().allMatch(this::isSick)) {
                left = others;
            }
        }
        return left;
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
