package io.gossipdiscovery.spring.internal.discovery;

import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ServiceName;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Converts a {@link Selection} to a list of {@link ServiceInstance} objects, and caches the list
 * until the selection changes. Thread-safe.
 */
public final class ServiceInstances {
    /** Maximum number of cached services. At the limit, the cache is cleared. */
    private static final int MAX_SERVICES = 4096;

    private final Map<String, Converted> cache = new ConcurrentHashMap<>();

    /** Returns the host and port of an instance. */
    public static Target targetOf(ServiceInstance instance) {
        return new Target(Objects.requireNonNullElse(instance.getHost(), ""), instance.getPort());
    }

    /** Returns whether an instance runs in another site. */
    public static boolean isRemote(ServiceInstance instance) {
        return siteOf(instance).isPresent();
    }

    /**
     * Returns the remote site in which an instance runs, or empty for a local instance. For a
     * wrapped instance, or one from another registry's client, the site is read from the metadata.
     */
    public static Optional<String> siteOf(ServiceInstance instance) {
        if (instance instanceof GossipServiceInstance ours) {
            return ours.instance().site();
        }
        return Optional.ofNullable(instance.getMetadata()).map(it -> it.get(GossipServiceInstance.SITE));
    }

    /** Returns the name of an instance's service without its site. */
    public static String plainService(ServiceInstance instance) {
        String name = Objects.requireNonNullElse(instance.getServiceId(), "");
        Optional<String> site = siteOf(instance);
        if (site.isEmpty()) {
            return name;
        }
        ServiceName parsed = ServiceName.parse(name);
        return parsed.site().equals(site) ? parsed.service() : name;
    }

    /**
     * Converts the instances of a selection to Spring Cloud's {@link ServiceInstance} type. The
     * result is cached, so repeated calls with the same selection return the same list object.
     *
     * @param name the name that was looked up, such as {@code orders--east}, which may differ from
     *     the service name of the instances
     */
    public List<ServiceInstance> of(String name, Selection selection) {
        List<Instance> instances = selection.instances();
        if (instances.isEmpty()) {
            return List.of();
        }
        String service = name.toLowerCase(Locale.ROOT);
        Converted last = cache.get(service);
        if (last != null && last.selection == selection) {
            return last.instances;
        }
        if (cache.size() >= MAX_SERVICES) {
            cache.clear();
        }
        List<ServiceInstance> converted =
                last != null && last.selection.instances().equals(instances)
                        ? last.instances
                        : instances.stream()
                                .<ServiceInstance>map(it -> GossipServiceInstance.of(name, it))
                                .toList();
        cache.put(service, new Converted(selection, converted));
        return converted;
    }

    private record Converted(Selection selection, List<ServiceInstance> instances) {}
}
