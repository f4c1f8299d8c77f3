package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.report.history.TerminatedInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;
import io.gossipdiscovery.spring.internal.node.NodeLifecycle;
import io.gossipdiscovery.spring.internal.properties.FallbackTemplate;
import io.gossipdiscovery.spring.internal.properties.GossipDiscoveryProperties.LoadBalancer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Gives access to an application's instance filters and load balancing state. The load balancer,
 * the change events and the actuator share it, so they agree on which instances get calls.
 * Thread-safe.
 */
public final class ApplicationRouting {
    private final GossipDiscoveryClient client;
    private final Router router;

    /**
     * The load balancing state of each called service, keyed by service name. There is one entry
     * for each child context that Spring Cloud LoadBalancer has created.
     */
    private final Map<String, ServiceBalancer> balancers = new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

    /**
     * Creates an instance that has no load balancing state for any service yet.
     *
     * @param client the discovery client that lists the service instances and applies the
     *     application's filters
     */
    public ApplicationRouting(GossipDiscoveryClient client) {
        this.client = client;
        this.router = Router.create().withFilter(client.filter());
    }

    public GossipDiscoveryClient client() {
        return client;
    }

    /**
     * Returns a router that applies the application's instance filters. It does not take failed
     * calls into account.
     */
    public Router router() {
        return router;
    }

    /** Creates the load balancing state of a service, and makes it visible to the actuator. */
    public ServiceBalancer newBalancer(String service, LoadBalancer settings, NodeLifecycle node) {
        Fallback fallback = FallbackTemplate.expand(settings.fallback(), service)
                .filter(client.filter())
                .map(it -> new Fallback(it, client.filter(), () -> lastTerminated(node, service)))
                .orElse(null);
        ServiceBalancer balancer = new ServiceBalancer(service, router, settings, fallback);
        balancers.put(service, balancer);
        return balancer;
    }

    private static Optional<Instance> lastTerminated(NodeLifecycle node, String service) {
        return node.runningNode().stream()
                .flatMap(it -> it.diagnostics().terminatedInstances().stream())
                .map(TerminatedInstance::instance)
                .filter(it -> it.qualifiedService().equalsIgnoreCase(service))
                .reduce((earlier, later) -> later);
    }

    /**
     * Returns the load balancing state of a service, or empty if the application has never called
     * it. The name is not case-sensitive.
     */
    public Optional<ServiceBalancer> balancer(String service) {
        return Optional.ofNullable(balancers.get(service));
    }

    /**
     * Returns which instances of a service get this application's calls, and why the others do not.
     */
    public Selection select(Catalog catalog, String service, long nowNanos) {
        return balancer(service)
                .map(it -> it.select(catalog, nowNanos))
                .orElseGet(() -> router().select(catalog, service));
    }
}
