package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;

import org.springframework.cloud.client.ServiceInstance;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Converts the routes of one router to Spring's type, once for each route. Thread-safe. */
public final class ServiceInstances {
    /** Maximum number of services. At the limit, all are converted again. */
    private static final int MAX_SERVICES = 4096;

    private final Map<String, Converted> cache = new ConcurrentHashMap<>();

    /** Returns the instances to call. The list is the same object for the same route. */
    public List<ServiceInstance> of(Route route) {
        List<Instance> instances = route.instances();
        if (instances.isEmpty()) {
            return List.of();
        }
        String service = instances.get(0).service();
        Converted last = cache.get(service);
        if (last != null && last.route == route) {
            return last.instances;
        }
        if (cache.size() >= MAX_SERVICES) {
            cache.clear();
        }
        List<ServiceInstance> converted =
                last != null && last.route.instances().equals(instances)
                        ? last.instances
                        : instances.stream()
                                .<ServiceInstance>map(GossipServiceInstance::new)
                                .toList();
        cache.put(service, new Converted(route, converted));
        return converted;
    }

    private record Converted(Route route, List<ServiceInstance> instances) {}
}
