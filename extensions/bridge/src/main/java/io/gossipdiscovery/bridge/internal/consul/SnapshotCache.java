package io.gossipdiscovery.bridge.internal.consul;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.model.ServiceName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
     * with a real service name. Appending a site suffix, such as {@code --west}, names the snapshot
     * of all services in that site.
     */
    static final String ALL = "";

    /**
     * The maximum number of removed services for which this cache remembers the Consul index (the
     * version number in a response). For a service that is no longer remembered, it reports the
     * index with which it started.
     */
    private static final int MAX_ENDED = 4096;

    private static final int BRIDGE_BITS = 10;

    /**
     * The cached instances of one service.
     *
     * @param lists the cache keys of the service lists that include this service, such as {@link
     *     #ALL} or the key for all services of one site
     */
    private record Service(Selection selection, IndexedSnapshot snapshot, Set<String> lists) {}

    private record Source(String name, Selection selection, Set<String> lists) {}

    private final Router router = Router.create().withoutRecordingLookups();
    private final Router here = router.withoutFailover();
    private final ServiceTags tags = new ServiceTags();
    private final Map<String, IndexedSnapshot> lists = new HashMap<>();

    /**
     * Maps the cache key of a removed service to the Consul index of its removal. Also maps the
     * cache key of each list of services to the index of that list's latest change.
     */
    private final Map<String, Long> ended = new LruMap<>(MAX_ENDED);

    private final long firstIndex;
    private Map<String, Service> services = new HashMap<>();
    private long catalogVersion = -1;
    private long index;

    SnapshotCache(long nowMillis, int random) {
        firstIndex = (Math.max(1, nowMillis) << BRIDGE_BITS) + (random & (1 << BRIDGE_BITS) - 1);
        index = firstIndex;
    }

    /**
     * Updates the cache from a catalog. Returns the cache keys of the services, and of the lists of
     * services, that have changed.
     *
     * @param home the name of the local site
     */
    Set<String> update(Catalog catalog, Optional<String> home, long nowMillis) {
        if (catalog.version() == catalogVersion) {
            return Set.of();
        }
        catalogVersion = catalog.version();
        tags.update(catalog);
        long next = index + (Math.max(1, nowMillis - (index >> BRIDGE_BITS)) << BRIDGE_BITS);
        Set<String> changed = new HashSet<>();
        Set<String> changedLists = new HashSet<>();
        Map<String, Service> latest = new TreeMap<>();
        for (Source source : sources(catalog, home)) {
            String key = source.name.toLowerCase(Locale.ROOT);
            if (latest.containsKey(key)) {
                continue;
            }
            Service old = services.remove(key);
            Service service = next(old, source, next);
            latest.put(key, service);
            if (service.snapshot.index == next) {
                changed.add(key);
                changedLists.addAll(service.lists);
                changedLists.addAll(old == null ? Set.of() : old.lists);
                ended.remove(key);
            }
        }
        services.forEach((key, service) -> {
            changed.add(key);
            changedLists.addAll(service.lists);
            ended.put(key, next);
        });
        services = latest;
        for (String list : changedLists) {
            lists.remove(list);
            ended.put(list, next);
        }
        changed.addAll(changedLists);
        index = changed.isEmpty() ? index : next;
        return changed;
    }

    /**
     * Returns every service name that a client can look up. This includes names with a site suffix,
     * such as {@code orders--west}, that {@link Catalog#services} omits.
     */
    private List<Source> sources(Catalog catalog, Optional<String> home) {
        List<Source> all = new ArrayList<>();
        Set<String> listed = new LinkedHashSet<>(catalog.services());
        for (Site site : catalog.sites()) {
            String list = ServiceName.inSite(ALL, site.name());
            for (String name : site.services()) {
                Set<String> in = listed.remove(name) ? Set.of(ALL, list) : Set.of(list);
                all.add(new Source(name, router.select(catalog, name), in));
            }
        }
        listed.forEach(name -> all.add(new Source(name, router.select(catalog, name), Set.of(ALL))));
        if (home.isPresent()) {
            Set<String> in = Set.of(ServiceName.inSite(ALL, home.get()));
            for (String name : listed) {
                all.add(new Source(ServiceName.inSite(name, home.get()), here.select(catalog, name), in));
            }
        }
        return all;
    }

    private Service next(@Nullable Service old, Source source, long index) {
        boolean isInSameLists = old != null && old.lists.equals(source.lists);
        if (old != null && isInSameLists && old.selection == source.selection) {
            return old;
        }
        List<ConsulEntry> entries = ConsulEntry.list(source.name, source.selection, tags);
        if (old != null && isInSameLists && old.snapshot.entries.equals(entries)) {
            return new Service(source.selection, old.snapshot, source.lists);
        }
        return new Service(source.selection, new IndexedSnapshot(index, entries), source.lists);
    }

    /**
     * Returns the snapshot of the service with the given lower-case name, or of all services for
     * {@link #ALL}.
     */
    IndexedSnapshot get(String name) {
        Service service = services.get(name);
        IndexedSnapshot known = service == null ? lists.get(name) : service.snapshot;
        if (known != null) {
            return known;
        }
        boolean isList = name.equals(ALL) || name.startsWith(ServiceName.inSite(ALL, ""));
        List<ConsulEntry> entries = !isList
                ? List.of()
                : services.values().stream()
                        .filter(it -> it.lists.contains(name))
                        .flatMap(it -> it.snapshot.entries.stream())
                        .toList();
        IndexedSnapshot made = new IndexedSnapshot(ended.getOrDefault(name, firstIndex), entries);
        if (!entries.isEmpty()) {
            lists.put(name, made);
        }
        return made;
    }
}
