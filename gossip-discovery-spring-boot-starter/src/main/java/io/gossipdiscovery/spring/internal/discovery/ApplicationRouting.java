package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.routing.Router;
import io.gossipdiscovery.spring.discovery.GossipDiscoveryClient;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The routing of one application. The load balancer, the events and the actuator share it, so they
 * cannot disagree. Thread-safe.
 */
public final class ApplicationRouting {
    private final GossipDiscoveryClient client;

    /**
     * The callers by service name. There is one for each child context that Spring Cloud
     * LoadBalancer has created.
     */
    private final Map<String, ServiceCaller> callers =
            new ConcurrentSkipListMap<>(String.CASE_INSENSITIVE_ORDER);

    /**
     * Creates the routing of an application that has not called any service yet.
     *
     * @param client lists instances. It has the filters of the application
     */
    public ApplicationRouting(GossipDiscoveryClient client) {
        this.client = client;
    }

    public GossipDiscoveryClient client() {
        return client;
    }

    /** Returns the router with the application's filters, which knows nothing about calls. */
    public Router router() {
        return client.router();
    }

    /** Makes the state of a load balancer visible to the actuator. */
    public void add(ServiceCaller caller) {
        callers.put(caller.service(), caller);
    }

    /**
     * Returns the caller of a name in any case, or empty if the application has never called it.
     */
    public Optional<ServiceCaller> caller(String service) {
        return Optional.ofNullable(callers.get(service));
    }

    /**
     * Returns which instances of a service get this application's calls, and why the others do not.
     */
    public Route route(Catalog catalog, String service, long nowNanos) {
        return caller(service)
                .map(it -> it.route(catalog, nowNanos))
                .orElseGet(() -> router().route(catalog, service));
    }
}
