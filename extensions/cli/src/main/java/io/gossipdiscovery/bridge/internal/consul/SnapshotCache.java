package io.gossipdiscovery.bridge.internal.consul;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.common.LruMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches the instances of each service together with a Consul index, which increases whenever the
 * service changes.
 *
 * <p>An index is the time in milliseconds, followed by ten bits that each bridge chooses at random.
 * It therefore keeps increasing across restarts, and the index of another bridge is unlikely to be
 * mistaken for the current one. It stays below 2^53, so JavaScript can represent it exactly.
 */
final class SnapshotCache {
    /**
     * The name of the snapshot that contains all services. It is empty, so that it cannot clash
     * with a real service name.
     */
    static final String ALL = "";

    /**
     * The maximum number of removed services for which this cache remembers the Consul index (the
     * version number in a response). For a service that is no longer remembered, it reports the
     * index with which it started.
     */
    private static final int MAX_ENDED = 4096;

    private static final int BRIDGE_BITS = 10;

    /** The cached instances of one service, and the selection from which they were made. */
    private record Service(Selection selection, IndexedSnapshot snapshot) {}

    private final Router router = Router.create().withoutRecordingLookups();

    /**
     * Maps the lower-case name of a removed service to the Consul index of its removal.
     */
    private final Map<String, Long> ended = new LruMap<>(MAX_ENDED);

    private final long firstIndex;
    private Map<String, Service> services = new HashMap<>();
    private long catalogVersion = -1;
    private long index;

    /** The snapshot of all services, or null if none has been needed since the latest change. */
    private @Nullable IndexedSnapshot all;

    SnapshotCache(long nowMillis, int random) {
        firstIndex = (Math.max(1, nowMillis) << BRIDGE_BITS) + (random & (1 << BRIDGE_BITS) - 1);
        index = firstIndex;
    }

    /**
     * Updates the cache from a catalog. Returns the names of the snapshots that have changed.
     */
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
            if (latest.containsKey(key)) {
                continue;
            }
            Service old = services.remove(key);
            Service service = next(old, name, router.select(catalog, name), next);
            latest.put(key, service);
            if (service.snapshot.index == next) {
                changed.add(key);
                ended.remove(key);
            }
        }
        services.forEach((key, service) -> {
            changed.add(key);
            ended.put(key, next);
        });
        services = latest;
        if (!changed.isEmpty()) {
            all = null;
            index = next;
            changed.add(ALL);
        }
        return changed;
    }

    private Service next(@Nullable Service old, String name, Selection selection, long index) {
        if (old != null && old.selection == selection) {
            return old;
        }
        List<ConsulEntry> entries = ConsulEntry.list(name, selection);
        if (old != null && old.snapshot.entries.equals(entries)) {
            return new Service(selection, old.snapshot);
        }
        return new Service(selection, new IndexedSnapshot(index, entries));
    }

    /**
     * Returns the snapshot of the service with the given lower-case name, or of all services for
     * {@link #ALL}.
     */
    IndexedSnapshot get(String name) {
        if (!name.equals(ALL)) {
            Service service = services.get(name);
            return service != null
                    ? service.snapshot
                    : new IndexedSnapshot(ended.getOrDefault(name, firstIndex), List.of());
        }
        if (all == null) {
            all = new IndexedSnapshot(
                    index,
                    services.values().stream()
                            .flatMap(it -> it.snapshot.entries.stream())
                            .toList());
        }
        return all;
    }
}
