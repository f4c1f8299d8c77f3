package io.gossipdiscovery.bridge.internal.consul;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.model.Instance;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An instance as Consul's clients see it.
 *
 * @param service the service name, with the same capitalization for all its instances
 * @param leftOut why routing excludes the instance from calls, or null if it does not
 */
record ConsulEntry(
        String service,
        Instance instance,
        List<String> tags,
        @Nullable InstanceState leftOut) {
    /**
     * Returns the entries of a service: first the instances that receive calls, and then the
     * excluded instances whose nodes are not dead.
     */
    static List<ConsulEntry> list(String service, Selection selection) {
        // Key the entries by Consul node and instance id, so that no id appears twice on a node.
        // After a restart, the catalog may list both the old and the new process under one id, and
        // Traefik would mix up their health checks.
        Map<List<String>, ConsulEntry> all = new LinkedHashMap<>();
        selection.entries().forEach(it -> of(service, it, null).addTo(all));
        selection.leftOut().forEach((it, reason) -> {
            if (it.isRegistered()) {
                of(service, it, reason).addTo(all);
            }
        });
        return List.copyOf(all.values());
    }

    private static ConsulEntry of(String service, CatalogEntry it, @Nullable InstanceState leftOut) {
        return new ConsulEntry(service, it.instance(), ConsulTags.of(it.instance()), leftOut);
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
            all.putIfAbsent(List.of(node(), id), new ConsulEntry(service, instance.withId(id), tags, leftOut));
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
