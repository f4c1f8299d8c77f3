package io.gossipdiscovery.spring.discovery;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.text.Printable;
import io.gossipdiscovery.spring.node.GossipNode;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Looks up service instances in the node's in-memory catalog.
 *
 * <p>Does no I/O and takes no lock. If the network fails, it returns the last known instances.
 * Service names are not case-sensitive.
 */
public final class GossipDiscoveryClient implements DiscoveryClient {
    /** The cache is cleared once it holds more than this many services that no longer exist. */
    private static final int MAX_OUTDATED = 64;

    private static final Logger log = LoggerFactory.getLogger(GossipDiscoveryClient.class);

    private final GossipNode node;
    private final int order;
    private final List<InstanceFilter> filters;
    private final Map<String, Selection> cache = new ConcurrentHashMap<>();

    /** Creates a client that finds the instances which all filters accept. */
    public GossipDiscoveryClient(GossipNode node, int order, List<InstanceFilter> filters) {
        this.node = node;
        this.order = order;
        this.filters = List.copyOf(filters);
    }

    @Override
    public String description() {
        return "Gossip Discovery Client";
    }

    /** Returns the service's instances. The list is cached until one of them changes. */
    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        return select(node.catalog(), serviceId);
    }

    @Override
    public List<String> getServices() {
        return node.catalog().services();
    }

    /**
     * Checks that this client is usable. Spring Cloud calls this for its health check.
     *
     * @throws IllegalStateException if the node is stopped
     */
    @Override
    public void probe() {
        node.discovery();
    }

    @Override
    public int getOrder() {
        return order;
    }

    /** Returns the usable instances of a service, or an empty list if the service is unknown. */
    List<ServiceInstance> select(Catalog catalog, String service) {
        List<CatalogEntry> entries = catalog.all(service);
        if (entries.isEmpty()) {
            return List.of();
        }
        String name = entries.get(0).instance().service();
        Selection cached = cache.get(name);
        // Compare by identity: the catalog reuses a service's list until an instance changes.
        if (cached != null && cached.from == entries) {
            return cached.instances;
        }
        if (cache.size() > catalog.services().size() + MAX_OUTDATED) {
            cache.clear();
        }
        List<ServiceInstance> instances = select(entries);
        cache.put(name, new Selection(entries, instances));
        return instances;
    }

    private List<ServiceInstance> select(List<CatalogEntry> entries) {
        return Catalog.PREFERENCE.stream()
                .map(
                        preferred ->
                                entries.stream().filter(preferred).flatMap(this::convert).toList())
                .filter(instances -> !instances.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** Converts the entry. Returns empty if the instance is filtered out. */
    private Stream<ServiceInstance> convert(CatalogEntry entry) {
        ServiceInstance instance = new GossipServiceInstance(entry.instance());
        return filters.stream().allMatch(filter -> isWanted(filter, instance))
                ? Stream.of(instance)
                : Stream.empty();
    }

    private static boolean isWanted(InstanceFilter filter, ServiceInstance instance) {
        try {
            return filter.isWanted(instance);
        } catch (RuntimeException e) {
            log.warn("Ignored {}, because an InstanceFilter failed: {}", instance, Printable.of(e));
            log.debug("{} failed for {}", filter, instance, e);
            return false;
        }
    }

    private record Selection(List<CatalogEntry> from, List<ServiceInstance> instances) {}
}
