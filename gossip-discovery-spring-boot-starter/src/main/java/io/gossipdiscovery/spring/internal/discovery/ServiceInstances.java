package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;

import org.springframework.cloud.client.ServiceInstance;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Converts the routes of one router to Spring's type, once for each route. Thread-safe. */
public final class ServiceInstances {
    /** Maximum number of services. At the limit, all are converted again. */
    private static final int MAX_SERVICES = 4096;

    private final Map<String, Converted> cache = new ConcurrentHashMap<>();

    /** Returns whether an instance runs in another site. */
    public static boolean isRemote(ServiceInstance instance) {
        Map<String, String> metadata = instance.getMetadata();
        return metadata != null && metadata.containsKey(GossipServiceInstance.SITE);
    }

    /**
     * Returns the instances to call. The list is the same object for the same route.
     *
     * @param name what the router was asked for. The instances of {@code orders--eu} have another
     */
    public List<ServiceInstance> of(String name, Route route) {
        List<Instance> instances = route.instances();
        if (instances.isEmpty()) {
            return List.of();
        }
        String service = name.toLowerCase(Locale.ROOT);
        Converted last = cache.get(service);
        if (last != null && last.route == route) {
            return last.instances;
        }
        if (cache.size() >= MAX_SERVICES) {
            cache.clear();
        }
        List<ServiceInstance> converted =
                last != null
                                && last.route.instances().equals(instances)
                                && site(last.route).equals(site(route))
                        ? last.instances
                        : route.entries().stream()
                                .<ServiceInstance>map(GossipServiceInstance::of)
                                .toList();
        cache.put(service, new Converted(route, converted));
        return converted;
    }

    /** A held instance becomes an import if a link to the site in its name appears. */
    private static Optional<String> site(Route route) {
        return route.entries().get(route.entries().size() - 1).site();
    }

    private record Converted(Route route, List<ServiceInstance> instances) {}
}
