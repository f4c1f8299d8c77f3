package io.gossipdiscovery.bridge.internal.consul;

import io.gossipdiscovery.bridge.internal.runtime.RemoteInstances;
import io.gossipdiscovery.bridge.internal.runtime.ServiceAliases;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.routing.Route;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * An instance as Consul's clients see it.
 *
 * @param service the name of the service, in the same case for all its instances
 * @param site empty if the instance runs in this one
 * @param leftOut why the instance gets no calls, or null if it gets some
 */
record ConsulEntry(
        String service,
        Instance instance,
        List<String> tags,
        Optional<String> site,
        Route.@Nullable Reason leftOut) {
    /**
     * Returns the instances that get calls, and then the others on live nodes. Leaves out the
     * remote ones that get none, because some clients call critical instances.
     */
    static List<ConsulEntry> list(String service, Route route, ServiceAliases tags) {
        // Make the ids unique. A restarted process can be listed together with its predecessor, and
        // Traefik would mix up their health checks.
        Map<List<String>, ConsulEntry> all = new LinkedHashMap<>();
        route.entries().forEach(it -> of(service, it, tags, null).addTo(all));
        route.leftOut()
                .forEach(
                        (it, reason) -> {
                            if (it.status() != MemberStatus.DEAD) {
                                of(service, it, tags, reason).addTo(all);
                            }
                        });
        return List.copyOf(all.values());
    }

    private static ConsulEntry of(
            String service, CatalogEntry it, ServiceAliases tags, Route.@Nullable Reason leftOut) {
        return new ConsulEntry(
                service,
                RemoteInstances.shown(service, it.instance()),
                tags.of(service, it),
                it.site(),
                leftOut);
    }

    /** Returns the entry as the datacenter of its site lists it. */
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
            String id =
                    UUID.nameUUIDFromBytes(
                                    (instance.id() + ":" + instance.port())
                                            .getBytes(StandardCharsets.UTF_8))
                            .toString();
            all.putIfAbsent(
                    List.of(node(), id),
                    new ConsulEntry(service, instance.withId(id), tags, site, leftOut));
        }
    }

    /** Returns the name of Consul's node, which some gateways call as a host. */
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
