package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.routing.Router;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.discovery.CallTargets;
import io.gossipdiscovery.spring.internal.discovery.ServiceInstances;
import io.gossipdiscovery.spring.node.GossipNode;
import io.gossipdiscovery.spring.spi.RegistryMerger;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;

import reactor.core.publisher.Flux;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Wraps the application's discovery clients so that the load balancer gets the instances that
 * routing chooses for this application's calls.
 *
 * <p>Zone preference, sticky sessions and similar features apply to the remaining instances.
 */
public final class CallableInstances {
    private final GossipNode node;
    private final ApplicationRouting routing;
    private final CallOutcomes outcomes;
    private final Duration cacheTime;
    private final boolean needsTls;
    private final @Nullable RegistryMerger merger;
    private final Router router;
    private final ServiceInstances instances = new ServiceInstances();

    /**
     * Creates the wrapper for one application.
     *
     * @param cacheTime how long the load balancer keeps the list of another registry
     */
    public CallableInstances(
            GossipNode node,
            ApplicationRouting routing,
            CallOutcomes outcomes,
            Duration cacheTime,
            CallTargets targets) {
        this.needsTls = targets.security() != null;
        this.merger = targets.merger();
        this.router =
                needsTls
                        ? routing.router()
                                .withFilter(it -> new GossipServiceInstance(it).isSecure())
                        : routing.router();
        this.cacheTime = cacheTime;
        this.node = node;
        this.routing = routing;
        this.outcomes = outcomes;
    }

    public DiscoveryClient wrap(DiscoveryClient client) {
        return new Blocking(
                merger == null ? client : merger.forLoadBalancer(client, cacheTime), this);
    }

    public ReactiveDiscoveryClient wrap(ReactiveDiscoveryClient client) {
        return new Reactive(
                merger == null ? client : merger.forLoadBalancer(client, cacheTime), this);
    }

    /**
     * Replaces the answer of our own client by the route for calls, which may have other instances.
     * Any other answer comes from another registry or from the application. It only gets shorter,
     * unless all its instances fail and the service fails over.
     */
    private List<ServiceInstance> select(String service, List<ServiceInstance> found) {
        long now = System.nanoTime();
        if (!found.equals(routing.client().getInstances(service))) {
            List<ServiceInstance> withPort =
                    found.stream()
                            .filter(it -> it.getPort() != 0 && (it.isSecure() || !needsTls))
                            .toList();
            return withPort.isEmpty() || node.catalog().remote(service).isEmpty()
                    ? routing.history().withoutFailing(withPort, outcomes::targetOf, now)
                    : withFailOver(service, withPort, now);
        }
        return route(service, now);
    }

    private List<ServiceInstance> route(String service, long nowNanos) {
        Route route = router.route(node.catalog(), service, nowNanos);
        outcomes.checkEjected(route, nowNanos);
        return instances.of(service, route);
    }

    /** Returns the listed instances that do not fail, or else the remote ones of the route. */
    private List<ServiceInstance> withFailOver(
            String service, List<ServiceInstance> listed, long nowNanos) {
        Stream<ServiceInstance> remote =
                route(service, nowNanos).stream()
                        .filter(ServiceInstances::isRemote)
                        .filter(it -> !listed.contains(it));
        List<ServiceInstance> good =
                routing.history()
                        .withoutFailing(
                                Stream.concat(listed.stream(), remote).toList(),
                                outcomes::targetOf,
                                nowNanos);
        List<ServiceInstance> goodListed =
                good.stream().filter(Set.copyOf(listed)::contains).toList();
        return goodListed.isEmpty() ? good : goodListed;
    }

    private record Blocking(DiscoveryClient client, CallableInstances callable)
            implements DiscoveryClient {
        @Override
        public String description() {
            return client.description();
        }

        @Override
        public List<ServiceInstance> getInstances(String service) {
            return callable.select(service, client.getInstances(service));
        }

        @Override
        public List<String> getServices() {
            return client.getServices();
        }
    }

    private record Reactive(ReactiveDiscoveryClient client, CallableInstances callable)
            implements ReactiveDiscoveryClient {
        @Override
        public String description() {
            return client.description();
        }

        @Override
        public Flux<ServiceInstance> getInstances(String service) {
            return client.getInstances(service)
                    .collectList()
                    .flatMapIterable(found -> callable.select(service, found));
        }

        @Override
        public Flux<String> getServices() {
            return client.getServices();
        }
    }
}
