package io.gossipdiscovery.bridge.internal.consul;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.routing.Route;
import io.gossipdiscovery.routing.Router;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Gives each service an index that grows when the service changes.
 *
 * <p>An index is the time in milliseconds, followed by ten bits that differ between bridges. So it
 * also grows across a restart, and a client that comes from another bridge does not wait with an
 * outdated list. It stays below 2^53, the limit of JavaScript's numbers.
 */
final class Snapshots {
    /** Stands for all services together. No service has this name. */
    static final String ALL = "";

    /** Maximum number of ended services whose index is kept. The oldest gets the first index. */
    private static final int MAX_ENDED = 4096;

    private static final int BRIDGE_BITS = 10;

    private record Service(Route route, Snapshot snapshot) {}

    private final Router router = Router.create();
    private final Map<String, Long> ended = new LinkedHashMap<>();
    private final long firstIndex;
    private Map<String, Service> services = new HashMap<>();
    private long catalogVersion = -1;
    private long index;
    private @Nullable Snapshot all;

    Snapshots(long nowMillis, int random) {
        firstIndex = (Math.max(1, nowMillis) << BRIDGE_BITS) + (random & (1 << BRIDGE_BITS) - 1);
        index = firstIndex;
    }

    /** Reads a catalog, and returns the names whose index has grown. */
    Set<String> update(Catalog catalog, long nowMillis) {
        if (catalog.version() == catalogVersion) {
            return Set.of();
        }
        catalogVersion = catalog.version();
        long next = index + (Math.max(1, nowMillis - (index >> BRIDGE_BITS)) << BRIDGE_BITS);
        Set<String> changed = new HashSet<>();
        Map<String, Service> latest = new TreeMap<>();
        for (String name : catalog.services()) {
            String key = name.toLowerCase(Locale.ROOT);
            Route route = router.route(catalog, name, 0);
            Service service = next(services.remove(key), name, route, next);
            latest.put(key, service);
            if (service.snapshot.index == next) {
                changed.add(key);
                ended.remove(key);
            }
        }
        for (String key : services.keySet()) {
            changed.add(key);
            ended.put(key, next);
            if (ended.size() > MAX_ENDED) {
                ended.remove(ended.keySet().iterator().next());
            }
        }
        services = latest;
        if (!changed.isEmpty()) {
            changed.add(ALL);
            index = next;
            all = null;
        }
        return changed;
    }

    private static Service next(@Nullable Service old, String name, Route route, long index) {
        if (old != null && old.route == route) {
            return old;
        }
        List<Entry> entries = Entry.list(name, route);
        if (old != null && old.snapshot.entries.equals(entries)) {
            return new Service(route, old.snapshot);
        }
        return new Service(route, new Snapshot(index, entries));
    }

    /** Returns the snapshot of a name in lower case, or of {@link #ALL}. */
    Snapshot get(String name) {
        if (name.equals(ALL)) {
            if (all == null) {
                List<Entry> entries = new ArrayList<>();
                services.values().forEach(it -> entries.addAll(it.snapshot.entries));
                all = new Snapshot(index, entries);
            }
            return all;
        }
        Service service = services.get(name);
        return service == null
                ? new Snapshot(ended.getOrDefault(name, firstIndex), List.of())
                : service.snapshot;
    }
}
