package io.gossipdiscovery.spring.calls.internal.loadbalancer;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.report.calls.Snapshot;
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.internal.discovery.ApplicationRouting;
import io.gossipdiscovery.spring.internal.loadbalancer.Balancers;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import io.gossipdiscovery.spring.properties.GossipDiscoveryProperties.LoadBalancer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** The load balancing state of each service that this application has called. Thread-safe. */
public final class ServiceBalancers implements Balancers {

    private final ApplicationRouting routing;

    /**
     * The balancers of Spring Cloud LoadBalancer's child contexts, by service name. Of names that differ only in case,
     * the most recently created balancer is kept.
     */
    private final Map<String, ServiceBalancer> balancers = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

    public ServiceBalancers(ApplicationRouting routing) {
        this.routing = routing;
    }

    /** Creates the load balancing state of a service, and makes it visible to the actuator. */
    public ServiceBalancer newBalancer(String service, LoadBalancer settings, NodeLifecycle node) {
        Fallback fallback = FallbackTemplate.expand(settings.fallback(), service)
                .filter(routing.client().filter())
                .map(it -> new Fallback(it, routing.client().filter(), () -> lastTerminated(node, service)))
                .orElse(null);
        ServiceBalancer balancer = new ServiceBalancer(service, routing.router(), settings, fallback);
        balancers.put(service, balancer);
        return balancer;
    }

    private static Optional<Instance> lastTerminated(NodeLifecycle node, String service) {
        return node.runningNode().stream()
                .flatMap(it -> it.history().terminatedInstances().stream())
                .map(TerminatedInstance::instance)
                .filter(it -> it.service().equalsIgnoreCase(service))
                .reduce((earlier, later) -> later);
    }

    /**
     * Returns the load balancing state of a service, or empty if the application has never called
     * it. The name is not case-sensitive.
     */
    public Optional<ServiceBalancer> balancer(String service) {
        return Optional.ofNullable(balancers.get(service));
    }

    @Override
    public List<String> services() {
        return List.copyOf(balancers.keySet());
    }

    @Override
    public Optional<Snapshot> snapshot(String service, long nowNanos) {
        return balancer(service).map(it -> it.balancer().snapshot(nowNanos));
    }

    @Override
    public Selection select(Catalog catalog, String service, long nowNanos) {
        return balancer(service)
                .map(it -> it.select(catalog, nowNanos))
                .orElseGet(() -> routing.router().select(catalog, service));
    }
}
