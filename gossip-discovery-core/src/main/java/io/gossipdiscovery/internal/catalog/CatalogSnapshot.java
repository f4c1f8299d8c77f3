package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Route;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.HeldInstance;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ServiceName;

import org.jspecify.annotations.Nullable;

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
import java.util.stream.Collectors;

/**
 * The catalog at one moment, indexed by the names under which callers ask. Immutable, so readers
 * need no lock. A list that has not changed is the same object as in the snapshot before.
 */
public final class CatalogSnapshot implements Catalog {
    private static final Lists NO_LISTS =
            new Lists(List.of(), Map.of(), List.of(), List.of(), Map.of());

    private final long version;

    /** The services by their plain names in lower case. */
    private final Map<String, Lists> byService;

    private final List<Site> sites;

    /**
     * The last known name of the local site. It outlives the link nodes, so that an ingress can
     * still resolve names such as {@code orders--east}.
     */
    private final Optional<String> lastHome;

    /** Shared by all snapshots of a node, because it caches the routes. */
    private final Router router;

    private volatile @Nullable List<String> names;

    /**
     * The entries of one service in all sites.
     *
     * @param copies the copies of each held instance, the winner first
     */
    record Service(List<CatalogEntry> entries, Map<Instance.Key, List<Announcement>> copies) {}

    /**
     * The answers to the lookups of one service.
     *
     * @param imports the instances of all other sites, in the order of those sites
     * @param failover those of the imports to which calls to the plain name may go
     */
    private record Lists(
            List<CatalogEntry> local,
            Map<String, List<CatalogEntry>> bySite,
            List<CatalogEntry> imports,
            List<CatalogEntry> failover,
            Map<Instance.Key, List<Announcement>> copies) {

        /** Imports are left out if there is no link to their site. */
        Lists next(Service service, List<Site> sites) {
            List<CatalogEntry> here = new ArrayList<>(service.entries.size());
            Map<String, List<CatalogEntry>> found = new HashMap<>();
            for (CatalogEntry it : service.entries) {
                (it.site().isEmpty()
                                ? here
                                : found.computeIfAbsent(it.site().get(), any -> new ArrayList<>()))
                        .add(it);
            }
            Map<String, List<CatalogEntry>> linked = new HashMap<>();
            List<CatalogEntry> all = new ArrayList<>();
            for (Site site : sites) {
                List<CatalogEntry> entries = found.get(site.name());
                if (entries != null) {
                    linked.put(
                            site.name(),
                            reuse(entries, bySite.getOrDefault(site.name(), List.of())));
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
            Map<String, Lists> byService,
            List<Site> sites,
            Optional<String> lastHome,
            Router router) {
        this.version = version;
        this.byService = byService;
        this.sites = sites;
        this.lastHome = home().or(() -> lastHome);
        this.router = router;
    }

    /** Returns a catalog without services. */
    public static CatalogSnapshot empty() {
        return new CatalogSnapshot(0, Map.of(), List.of(), Optional.empty(), Router.create());
    }

    /**
     * Returns the next snapshot, or this one if nothing differs.
     *
     * @param changed the services that may have changed, by their plain names in lower case
     * @param linked the sites in the order of failover, without their services
     */
    CatalogSnapshot with(Map<String, Service> changed, List<Site> linked) {
        Map<String, Lists> next = byService;
        for (Map.Entry<String, Service> it : changed.entrySet()) {
            Lists before = byService.getOrDefault(it.getKey(), NO_LISTS);
            Lists after = before.next(it.getValue(), linked);
            if (!after.equals(before)) {
                next = next == byService ? new HashMap<>(byService) : next;
                next.compute(it.getKey(), (key, old) -> after.equals(NO_LISTS) ? null : after);
            }
        }
        List<Site> nextSites = new ArrayList<>();
        for (Site site : linked) {
            List<String> imported =
                    next.values().stream()
                            .flatMap(
                                    it ->
                                            it.bySite.getOrDefault(site.name(), List.of()).stream()
                                                    .limit(1))
                            .map(it -> it.instance().qualifiedService())
                            .sorted(String.CASE_INSENSITIVE_ORDER)
                            .toList();
            nextSites.add(new Site(site.name(), site.links(), imported));
        }
        return next == byService && nextSites.equals(sites)
                ? this
                : new CatalogSnapshot(version + 1, next, reuse(nextSites, sites), lastHome, router);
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
            SortedSet<String> all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            for (Lists it : byService.values()) {
                List<CatalogEntry> plain = it.local.isEmpty() ? it.failover : it.local;
                if (!plain.isEmpty()) {
                    all.add(plain.get(0).instance().service());
                }
                it.imports.stream()
                        .filter(entry -> remoteOf(entry).isListed())
                        .forEach(entry -> all.add(entry.instance().qualifiedService()));
            }
            known = List.copyOf(all);
            names = known;
        }
        return known;
    }

    @Override
    public List<CatalogEntry> all(String service) {
        List<CatalogEntry> local = find(service).local;
        if (lastHome.isEmpty()) {
            return local;
        }
        ServiceName name = ServiceName.parse(service);
        if (name.site().isEmpty()) {
            return local;
        }
        Lists plain = find(name.service());
        return plain.bySite.getOrDefault(
                name.site().get(),
                local.isEmpty() && name.site().equals(lastHome) ? plain.local : local);
    }

    @Override
    public List<CatalogEntry> remote(String service) {
        return find(service).failover;
    }

    private Lists find(String service) {
        Lists exact = byService.get(service); // most callers use lower case
        return exact != null
                ? exact
                : byService.getOrDefault(service.toLowerCase(Locale.ROOT), NO_LISTS);
    }

    @Override
    public Route route(String service) {
        return router.route(this, service);
    }

    @Override
    public Route route(String service, Predicate<Instance> filter) {
        return router.withFilter(filter).route(this, service);
    }

    @Override
    public List<Site> sites() {
        return sites;
    }

    @Override
    public Optional<String> home() {
        return sites.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        SiteLinks.leading(
                                        sites.stream().flatMap(it -> it.links().stream()).toList())
                                .home());
    }

    /**
     * Returns the held instances of the local site that this catalog lists, and the other does not.
     */
    public List<CatalogEntry> heldMissingIn(CatalogSnapshot other) {
        if (byService == other.byService) {
            return List.of();
        }
        List<CatalogEntry> missing = new ArrayList<>();
        byService.forEach(
                (service, lists) -> {
                    Lists theirs = other.byService.getOrDefault(service, NO_LISTS);
                    if (lists.local != theirs.local
                            && lists.local.stream().anyMatch(CatalogEntry::isHeld)) {
                        Set<Instance.Key> listed =
                                theirs.local.stream()
                                        .map(it -> it.instance().key())
                                        .collect(Collectors.toSet());
                        lists.local.stream()
                                .filter(it -> it.isHeld() && !listed.contains(it.instance().key()))
                                .forEach(missing::add);
                    }
                });
        return missing;
    }

    /**
     * Returns the best copy or withdrawal of a held instance that is not from {@code self}, or null
     * if there is none. An unconfirmed instance counts as a copy, so that it keeps its claim when
     * this node takes it over.
     */
    @Nullable HeldInstance heldByOthers(Instance.Key key, NodeId self) {
        Lists lists = find(key.service());
        List<Announcement> copies = lists.copies.get(key);
        if (copies != null) {
            return copies.stream()
                    .filter(it -> !it.node.equals(self))
                    .findFirst()
                    .map(it -> it.held)
                    .orElse(null);
        }
        for (CatalogEntry it : key.site().isEmpty() ? lists.local : lists.imports) {
            if (!it.isAnnounced() && it.isHeld() && it.instance().key().equals(key)) {
                CatalogEntry.Hold hold = it.hold().orElseThrow();
                return new HeldInstance(it.instance(), hold.holding(), hold.claim(), false);
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return "Catalog " + version + " " + services();
    }
}
