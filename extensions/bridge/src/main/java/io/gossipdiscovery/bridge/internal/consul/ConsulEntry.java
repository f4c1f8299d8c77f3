package io.gossipdiscovery.bridge.internal.consul;

import io.gossipdiscovery.bridge.internal.runtime.RemoteInstances;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.model.Instance;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An instance as Consul's clients see it.
 *
 * @param service the service name, with the same capitalization for all its instances
 * @param site the remote site in which the instance runs, or empty for a local instance
 * @param leftOut why routing excludes the instance from calls, or null if it does not
 */
record ConsulEntry(
        String service,
        Instance instance,
        List<String> tags,
        Optional<String> site,
        @Nullable InstanceState leftOut) {
    /**
     * Returns the entries of a service: first the instances that receive calls, and then the
     * excluded instances whose nodes are not dead. Instances of other sites are listed only while
     * they receive calls, because some clients ignore the "critical" health status.
     */
    static List<ConsulEntry> list(String service, Selection selection, ServiceTags tags) {
        // Key the entries by Consul node and instance id, so that no id appears twice on a node.
        // After a restart, the catalog may list both the old and the new process under one id, and
        // Traefik would mix up their health checks.
        Map<List<String>, ConsulEntry> all = new LinkedHashMap<>();
        selection.entries().forEach(it -> of(service, it, tags, null).addTo(all));
        selection.leftOut().forEach((it, reason) -> {
            if (it.isRegistered() || it.isExternal()) {
                of(service, it, tags, reason).addTo(all);
            }
        });
        return List.copyOf(all.values());
    }

    private static ConsulEntry of(String service, CatalogEntry it, ServiceTags tags, @Nullable InstanceState leftOut) {
        return new ConsulEntry(
                service, RemoteInstances.shown(service, it.instance()), tags.of(service, it), it.site(), leftOut);
    }

    /**
     * Returns a copy whose service name has no site suffix, for example {@code orders} instead of
     * {@code orders--west}.
     */
    ConsulEntry withoutSite() {
        return new ConsulEntry(instance.service(), instance, tags, site, leftOut);
    }

    /**
     * Adds this entry to the map. Consul requires ids to be unique within a node, so an entry with
     * the same id but another port gets a new id.
     */
    private void addTo(Map<List<String>, ConsulEntry> all) {
        ConsulEntry first = all.putIfAbsent(List.of(node(), instance.id()), this);
        if (first != null && first.instance.port() != instance.port()) {
            String id = UUID.nameUUIDFromBytes((instance.id() + ":" + instance.port()).getBytes(StandardCharsets.UTF_8))
                    .toString();
            all.putIfAbsent(List.of(node(), id), new ConsulEntry(service, instance.withId(id), tags, site, leftOut));
        }
    }

    /**
     * Returns the Consul node name. It is the instance's host, because some gateways connect to the
     * node name.
     */
    String node() {
        return instance.host();
    }

    boolean isPassing() {
        return leftOut == null;
    }

    String status() {
        return isPassing() ? "passing" : "critical";
    }
}
