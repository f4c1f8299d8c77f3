package io.gossipdiscovery.bridge.internal.consul;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.routing.Route;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An instance as Consul's clients see it.
 *
 * @param service the name of the service, in the same case for all its instances
 * @param leftOut why the instance gets no calls, or null if it gets some
 */
record Entry(String service, Instance instance, Route.@Nullable Reason leftOut) {
    /** Returns the instances that get calls, and then the others on live nodes. */
    static List<Entry> list(String service, Route route) {
        // A process and its successor can be listed together. Traefik would mix up their checks.
        Map<List<String>, Entry> all = new LinkedHashMap<>();
        route.instances().forEach(it -> new Entry(service, it, null).addTo(all));
        route.leftOut()
                .forEach(
                        (it, reason) -> {
                            if (reason != Route.Reason.LOST) {
                                new Entry(service, it.instance(), reason).addTo(all);
                            }
                        });
        return List.copyOf(all.values());
    }

    private void addTo(Map<List<String>, Entry> all) {
        all.putIfAbsent(List.of(node(), instance.id()), this);
    }

    /**
     * Returns the name of Consul's node. It has the port, because Traefik merges the instances of a
     * node whose ids differ only in punctuation. It stays if another member holds the instance.
     */
    String node() {
        return instance.host() + "-" + instance.port();
    }

    boolean isPassing() {
        return leftOut == null;
    }

    String status() {
        return isPassing() ? "passing" : "critical";
    }
}
