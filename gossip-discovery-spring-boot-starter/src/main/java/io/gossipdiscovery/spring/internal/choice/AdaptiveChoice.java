package io.gossipdiscovery.spring.internal.choice;

import io.gossipdiscovery.routing.Balancer;
import io.gossipdiscovery.routing.CallHistory.Target;
import io.gossipdiscovery.spring.internal.discovery.CallTargets;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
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

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Shortens the list that the application's suppliers have made to the one instance that gets the
 * call. Spring's round robin then takes that one. So hints, API versions, sticky sessions and
 * retries decide first, as they do without us.
 *
 * <p>Spring's zone preference would drop the instances of other sites. If the route has some, this
 * class draws the site first, and prefers the zone within it. With {@code choice: round-robin}, it
 * does only that.
 */
final class AdaptiveChoice extends DelegatingServiceInstanceListSupplier {
    private final GossipNode node;
    private final Balancer balancer;
    private final FailedRequests failed;
    private final CallTargets targets;
    private final boolean isAdaptive;

    /** Supplies the instances of all zones. Null unless the last filter is the zone preference. */
    private final @Nullable ServiceInstanceListSupplier allZones;

    AdaptiveChoice(
            ServiceInstanceListSupplier supplier,
            GossipNode node,
            Balancer balancer,
            FailedRequests failed,
            CallTargets targets,
            boolean isAdaptive) {
        super(supplier);
        this.isAdaptive = isAdaptive;
        this.node = node;
        this.balancer = balancer;
        this.failed = failed;
        this.targets = targets;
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
            return lists.map(own -> choose(own, own, request));
        }
        return lists.next()
                .flatMapMany(
                        own ->
                                areSick(own) || !node.catalog().remote(getServiceId()).isEmpty()
                                        ? wider.get(request).map(all -> choose(own, all, request))
                                        : Flux.just(choose(own, own, request)));
    }

    private boolean areSick(List<ServiceInstance> instances) {
        return isAdaptive && !instances.isEmpty() && instances.stream().allMatch(this::isSick);
    }

    /** Adds the instances that may do better. If the requests are at fault, none does. */
    private List<ServiceInstance> widen(List<ServiceInstance> own, List<ServiceInstance> all) {
        return Stream.concat(own.stream(), all.stream().filter(it -> !isSick(it))).toList();
    }

    private boolean isSick(ServiceInstance instance) {
        return balancer.isSick(targets.targetOf(instance), System.nanoTime());
    }

    /**
     * Returns the instances among which round robin chooses.
     *
     * @param own what the application's suppliers have chosen
     * @param all the same without the zone preference. The same object if that does not matter
     */
    private List<ServiceInstance> choose(
            List<ServiceInstance> own, List<ServiceInstance> all, @Nullable Request<?> request) {
        List<ServiceInstance> rest = withoutFailedSite(all, request);
        return chooseAmong(own == all ? rest : withoutFailedSite(own, request), rest, request);
    }

    /** Keeps Spring's retry away from another site that has just failed, if there is a choice. */
    private static List<ServiceInstance> withoutFailedSite(
            List<ServiceInstance> instances, @Nullable Request<?> request) {
        String site =
                request != null && request.getContext() instanceof RetryableRequestContext retry
                        ? siteOf(retry.getPreviousServiceInstance())
                        : null;
        if (site == null) {
            return instances;
        }
        List<ServiceInstance> others =
                instances.stream().filter(it -> !site.equals(siteOf(it))).toList();
        return others.isEmpty() ? instances : others;
    }

    private static @Nullable String siteOf(@Nullable ServiceInstance instance) {
        return instance == null ? null : ServiceInstances.siteOf(instance).orElse(null);
    }

    private List<ServiceInstance> chooseAmong(
            List<ServiceInstance> own, List<ServiceInstance> all, @Nullable Request<?> request) {
        if (own.isEmpty() || all == own && (!isAdaptive || hasWeights(own))) {
            return own;
        }
        long now = System.nanoTime();
        // The calls to orders--eu count as calls to orders.
        balancer.update(node.catalog(), targets.targetOf(own.get(0)).service(), now);
        List<Target> tried = failed.take(request, now);
        List<ServiceInstance> near = own;
        if (all != own) {
            List<ServiceInstance> site = all;
            if (all.stream().anyMatch(ServiceInstances::isRemote)) {
                site =
                        balancer.drawSite(
                                without(tried, withoutPrevious(all, request)),
                                targets::targetOf,
                                now);
                near = own.stream().filter(new HashSet<>(site)::contains).toList();
                near = near.isEmpty() ? site : near;
            }
            near = areSick(near) ? widen(near, site) : near;
            if (!isAdaptive || hasWeights(near)) {
                return near;
            }
        }
        return List.of(balancer.choose(without(tried, near), targets::targetOf, now));
    }

    /** Does what Spring's retry has done to the list of the own zone. */
    private static List<ServiceInstance> withoutPrevious(
            List<ServiceInstance> all, @Nullable Request<?> request) {
        if (request == null || !(request.getContext() instanceof RetryableRequestContext retry)) {
            return all;
        }
        List<ServiceInstance> others =
                all.stream().filter(it -> !it.equals(retry.getPreviousServiceInstance())).toList();
        return others.isEmpty() ? all : others;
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
                    left.stream().filter(it -> !targets.targetOf(it).equals(target)).toList();
            if (!others.stream().allMatch(this::isSick)) {
                left = others;
            }
        }
        return left;
    }

    /**
     * A supplier gives an instance more weight by listing it several times. The copies of an
     * ingress are no weights: each has its own id.
     */
    private boolean hasWeights(List<ServiceInstance> instances) {
        Set<Object> seen = new HashSet<>();
        for (ServiceInstance instance : instances) {
            if (!seen.add(
                    ServiceInstances.isRemote(instance) ? instance : targets.targetOf(instance))) {
                return true;
            }
        }
        return false;
    }
}
