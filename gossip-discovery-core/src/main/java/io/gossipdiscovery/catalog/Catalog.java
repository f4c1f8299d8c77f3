package io.gossipdiscovery.catalog;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The services of the cluster, as this node knows them at one moment. Immutable.
 *
 * <p>Reading does no I/O. The version grows with each change. Versions of different nodes cannot be
 * compared.
 */
public final class Catalog {
    /**
     * Instance filters in order of preference: (1) UP on an ALIVE node, (2) UP on any live node,
     * (3) DRAINING. Callers should use the first filter that matches any instance. Draining
     * instances are the fallback because they still answer calls.
     */
    public static final List<Predicate<CatalogEntry>> PREFERENCE =
            List.of(CatalogEntry::isTrusted, CatalogEntry::isUp, CatalogEntry::isDraining);

    /** A catalog without services. */
    public static final Catalog EMPTY = new Catalog(0, new TreeMap<>());

    private final long version;
    private final SortedMap<String, Service> byKey;
    private final List<String> services;

    private Catalog(long version, SortedMap<String, Service> byKey) {
        this.version = version;
        this.byKey = byKey;
        this.services = byKey.values().stream().map(Service::name).toList();
    }

    public long version() {
        return version;
    }

    /** Returns the names of all services, sorted. */
    public List<String> services() {
        return services;
    }

    /** Returns all instances of a service, whatever their status. Ignores case. */
    public List<CatalogEntry> all(String service) {
        return service(service).all();
    }

    /**
     * Returns the instances to call: those that are UP on an ALIVE node, otherwise any that are UP,
     * otherwise those that are DRAINING. The service name is case-insensitive.
     */
    public List<CatalogEntry> routable(String service) {
        return service(service).routable();
    }

    /** Builds the next catalog from the members. Returns {@code this} if nothing changed. */
    public Catalog next(List<Member> members) {
        Map<String, List<CatalogEntry>> entries = new HashMap<>();
        List<Member> sorted = new ArrayList<>(members);
        sorted.sort(Comparator.comparing(Member::id)); // the order is the same on all nodes
        for (Member member : sorted) {
            if (member.isVisible()) {
                for (Instance instance : member.instances()) {
                    entries.computeIfAbsent(key(instance.service()), key -> new ArrayList<>())
                            .add(new CatalogEntry(member.id(), member.callerStatus(), instance));
                }
            }
        }
        SortedMap<String, Service> next = new TreeMap<>();
        entries.forEach(
                (key, all) -> {
                    Service last = service(key);
                    next.put(key, all.equals(last.all) ? last : Service.of(all));
                });
        return next.equals(byKey) ? this : new Catalog(version + 1, next);
    }

    private static String key(String service) {
        return service.toLowerCase(Locale.ROOT);
    }

    private Service service(String name) {
        Service exact = byKey.get(name); // most callers use lower case
        Service found = exact != null ? exact : byKey.get(key(name));
        return found != null ? found : Service.NONE;
    }

    @Override
    public String toString() {
        return "Catalog " + version + " " + services;
    }

    private record Service(String name, List<CatalogEntry> all, List<CatalogEntry> routable) {
        static final Service NONE = new Service("", List.of(), List.of());

        static Service of(List<CatalogEntry> entries) {
            List<CatalogEntry> routable =
                    PREFERENCE.stream()
                            .map(group -> entries.stream().filter(group).toList())
                            .filter(group -> !group.isEmpty())
                            .findFirst()
                            .orElse(List.of());
            return new Service(entries.get(0).instance().service(), List.copyOf(entries), routable);
        }
    }
}
