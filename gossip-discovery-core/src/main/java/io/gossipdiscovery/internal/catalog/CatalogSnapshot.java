package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.ExternalInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ServiceName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The catalog at one moment, indexed by the names under which callers ask. Immutable, so readers
 * need no lock. A list that has not changed is the same object as in the snapshot before.
 */
public final class CatalogSnapshot implements Catalog {
    private static final Lists NO_LISTS = new Lists(List.of(), Map.of(), List.of(), List.of(), Map.of());

    /**
     * The number of versions in the change log. For an older snapshot, {@link #changedSince} reports all services as
     * changed.
     */
    private static final int MAX_VERSIONS = 16;

    private final long version;

    /** The services by their plain names (without a site suffix) in lower case. */
    private final PSortedMap<String, Lists> byService;

    /** The services that each of the latest versions may have changed. */
    private final PSortedMap<Long, Set<String>> changes;

    private final List<Site> sites;

    /**
     * The last known name of the local site. It is retained after all link nodes have gone, so that an ingress can
     * still resolve names with the local site's suffix, such as {@code orders--east}.
     */
    private final Optional<String> lastLocalSite;

    /** Shared by all snapshots of a node, because it caches the selections. */
    private final Router router;

    /** Shared by all snapshots of a node. */
    final RecentLookups lookups;

    private volatile @Nullable List<String> names;

    /**
     * The catalog entries of one service in all sites.
     *
     * @param copies the registrations of each external instance by different nodes, in order of precedence
     */
    record Service(List<CatalogEntry> entries, Map<Instance.Key, List<Registration>> copies) {}

    /**
     * The precomputed instance lists of one service.
     *
     * @param imports the instances imported from other sites, in failover order
     * @param failover the imported instances to which calls without a site suffix may fail over
     */
    private record Lists(
            List<CatalogEntry> local,
            Map<String, List<CatalogEntry>> bySite,
            List<CatalogEntry> imports,
            List<CatalogEntry> failover,
            Map<Instance.Key, List<Registration>> copies) {

        /**
         * Builds the lists from the latest entries of a service, reusing each list that has not changed. Instances of a
         * site to which there is no link are omitted.
         */
        Lists next(Service service, List<Site> sites) {
            List<CatalogEntry> here = new ArrayList<>(service.entries.size());
            Map<String, List<CatalogEntry>> found = new HashMap<>();
            for (CatalogEntry it : service.entries) {
                (it.site().isEmpty() ? here : found.computeIfAbsent(it.site().get(), any -> new ArrayList<>())).add(it);
            }
            Map<String, List<CatalogEntry>> linked = new HashMap<>();
            List<CatalogEntry> all = new ArrayList<>();
            for (Site site : sites) {
                List<CatalogEntry> entries = found.get(site.name());
                if (entries != null) {
                    linked.put(site.name(), reuse(entries, bySite.getOrDefault(site.name(), List.of())));
                    all.addAll(entries);
                }
            }
            List<CatalogEntry> standby =
                    all.stream().filter(it -> remoteOf(it).isFailover()).toList();
            return new Lists(
                    reuse(here, local),
                    Map.copyOf(linked),
                    reuse(all, imports),
                    reuse(standby, failover),
                    service.copies);
        }
    }

    private CatalogSnapshot(
            long version,
            PSortedMap<String, Lists> byService,
            PSortedMap<Long, Set<String>> changes,
            List<Site> sites,
            Optional<String> lastLocalSite,
            Router router,
            RecentLookups lookups) {
        this.version = version;
        this.byService = byService;
        this.changes = changes;
        this.sites = sites;
        this.lastLocalSite = home().or(() -> lastLocalSite);
        this.router = router;
        this.lookups = lookups;
    }

    /** Returns a catalog without services. */
    public static CatalogSnapshot empty() {
        return new CatalogSnapshot(
                0,
                TreePMap.empty(),
                TreePMap.empty(),
                List.of(),
                Optional.empty(),
                Router.create(),
                new RecentLookups());
    }

    /**
     * Returns the next snapshot, or this one if nothing differs.
     *
     * @param changed the services that may have changed, by their plain names in lower case
     * @param linked the sites in the order of failover, without their services
     */
    CatalogSnapshot with(Map<String, Service> changed, List<Site> linked) {
        PSortedMap<String, Lists> next = byService;
        boolean hasSameImports = true;
        for (Map.Entry<String, Service> it : changed.entrySet()) {
            Lists before = byService.getOrDefault(it.getKey(), NO_LISTS);
            Lists after = before.next(it.getValue(), linked);
            if (!after.equals(before)) {
                next = after.equals(NO_LISTS) ? next.minus(it.getKey()) : next.plus(it.getKey(), after);
                hasSameImports &= after.imports == before.imports;
            }
        }
        List<Site> nextSites = new ArrayList<>();
        for (Site site : linked) {
            List<String> imported = hasSameImports ? knownImportsOf(site) : importsOf(site, next);
            nextSites.add(new Site(site.name(), site.links(), imported));
        }
        if (next == byService && nextSites.equals(sites)) {
            return this;
        }
        var log = changes.plus(version + 1, Set.copyOf(changed.keySet())).minus(version + 1 - MAX_VERSIONS);
        return new CatalogSnapshot(version + 1, next, log, reuse(nextSites, sites), lastLocalSite, router, lookups);
    }

    private List<String> knownImportsOf(Site site) {
        return sites.stream()
                .filter(it -> it.name().equals(site.name()))
                .findAny()
                .map(Site::services)
                .orElse(List.of());
    }

    private static List<String> importsOf(Site site, Map<String, Lists> services) {
        return services.values().stream()
                .flatMap(it ->
                        it.bySite.getOrDefault(site.name(), List.of()).stream().limit(1))
                .map(it -> it.instance().qualifiedService())
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
    }

    /**
     * Returns the services that may differ from an earlier snapshot, by their plain names in lower
     * case. That snapshot may also be from another node.
     */
    public Set<String> changedSince(CatalogSnapshot earlier) {
        Set<String> services = new TreeSet<>();
        if (router != earlier.router || version - earlier.version > MAX_VERSIONS) {
            services.addAll(keys());
            services.addAll(earlier.keys());
        } else {
            for (long it = version; it > earlier.version; it--) {
                services.addAll(changes.getOrDefault(it, Set.of()));
            }
        }
        return services;
    }

    private static <T> List<T> reuse(List<T> list, List<T> earlier) {
        return list.equals(earlier) ? earlier : List.copyOf(list);
    }

    private static Instance.Remote remoteOf(CatalogEntry entry) {
        return entry.instance().remote().orElseThrow();
    }

    /** Returns the plain names of all services, in lower case. */
    Set<String> keys() {
        return byService.keySet();
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public List<String> services() {
        List<String> known = names;
        if (known == null) {
            known = List.copyOf(namesOf(keys()));
            names = known;
        }
        return known;
    }

    /**
     * Returns the names that {@link #services} lists for the given services, including names with a site suffix, such
     * as {@code orders--west}.
     */
    public SortedSet<String> namesOf(Set<String> services) {
        SortedSet<String> all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (String service : services) {
            Lists it = find(service);
            List<CatalogEntry> plain = it.local.isEmpty() ? it.failover : it.local;
            if (!plain.isEmpty()) {
                all.add(plain.get(0).instance().service());
            }
            it.imports.stream()
                    .filter(entry -> remoteOf(entry).isListed())
                    .forEach(entry -> all.add(entry.instance().qualifiedService()));
        }
        return all;
    }

    @Override
    public List<CatalogEntry> all(String service) {
        List<CatalogEntry> local = find(service).local;
        if (lastLocalSite.isEmpty()) {
            return local;
        }
        ServiceName name = ServiceName.parse(service);
        if (name.site().isEmpty()) {
            return local;
        }
        Lists plain = find(name.service());
        return plain.bySite.getOrDefault(
                name.site().get(), local.isEmpty() && name.site().equals(lastLocalSite) ? plain.local : local);
    }

    @Override
    public List<CatalogEntry> remote(String service) {
        return find(service).failover;
    }

    private Lists find(String service) {
        Lists exact = byService.get(service); // most callers use lower case
        return exact != null ? exact : byService.getOrDefault(service.toLowerCase(Locale.ROOT), NO_LISTS);
    }

    @Override
    public Selection select(String service) {
        return router.select(this, service);
    }

    @Override
    public Selection select(String service, Predicate<Instance> filter) {
        return router.withFilter(filter).select(this, service);
    }

    @Override
    public List<Site> sites() {
        return sites;
    }

    @Override
    public Optional<String> home() {
        return sites.isEmpty()
                ? Optional.empty()
                : Optional.of(SiteLinks.authoritativeReport(sites.stream()
                                .flatMap(it -> it.links().stream())
                                .toList())
                        .home());
    }

    /**
     * Returns the registration or tombstone of an external instance that has the highest precedence among those of
     * other nodes, or null if there is none. If no live node has published one, the last registration of an unconfirmed
     * instance is returned, so that the instance keeps its version when this node registers it.
     */
    @Nullable
    ExternalInstance registeredByOthers(Instance.Key key, NodeId self) {
        Lists lists = find(key.service());
        List<Registration> copies = lists.copies.get(key);
        if (copies != null) {
            return copies.stream()
                    .filter(it -> !it.node.equals(self))
                    .findFirst()
                    .map(it -> it.external)
                    .orElse(null);
        }
        for (CatalogEntry it : key.site().isEmpty() ? lists.local : lists.imports) {
            if (!it.isRegistered() && it.isExternal() && it.instance().key().equals(key)) {
                CatalogEntry.External details = it.external().orElseThrow();
                return new ExternalInstance(it.instance(), details.state(), details.version(), false);
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return "Catalog " + version + " " + services();
    }
}
