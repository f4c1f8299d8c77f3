package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.ServiceName;
import io.gossipdiscovery.model.SiteLink;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The part of the catalog that describes other sites (linked clusters) and the instances imported
 * from them. All maps have names in lower case as their keys, and no empty lists. Immutable.
 */
final class SiteCatalog {
    /**
     * Maps a service name with a site suffix, such as {@code orders--west}, to the service's
     * instances in that site, sorted by id.
     */
    final Map<String, List<CatalogEntry>> byQualifiedName = new HashMap<>();

    /**
     * Maps a plain service name, such as {@code orders}, to the service's instances in all other
     * sites, in failover order.
     */
    final Map<String, List<CatalogEntry>> byService = new HashMap<>();

    /**
     * Maps a service name to the instances in other sites to which its calls may fail over. This is
     * a subset of {@link #byService}.
     */
    final Map<String, List<CatalogEntry>> failover = new HashMap<>();

    private final List<Site> sites;
    private final Optional<String> home;

    /**
     * The last known name of the local site, such as {@code east}. It is kept after all links to
     * other sites are gone, so that the local ingress proxy can still resolve names such as {@code
     * orders--east}.
     */
    private final Optional<String> lastHome;

    /**
     * Creates a catalog that reuses the unchanged lists of {@code earlier}, so that readers can
     * detect changes by identity.
     *
     * @param imports the instances of other sites, sorted by key. Those of a site to which there is
     *     no link are left out
     */
    SiteCatalog(List<Site.Link> links, List<CatalogEntry> imports, @Nullable SiteCatalog earlier) {
        Map<Optional<String>, List<CatalogEntry>> bySite =
                imports.stream().collect(Collectors.groupingBy(CatalogEntry::site));
        List<Site> found = new ArrayList<>();
        for (Site site : sitesOf(links)) {
            found.add(addImports(site, bySite.getOrDefault(Optional.of(site.name()), List.of())));
        }
        sites = reuse(found, earlier == null ? null : earlier.sites);
        List<Site.Link> inOrder = sites.stream().flatMap(it -> it.links().stream()).toList();
        home = links.isEmpty() ? Optional.empty() : Optional.of(leading(inOrder).home());
        lastHome = home.isPresent() || earlier == null ? home : earlier.lastHome;
        reuseLists(byQualifiedName, earlier == null ? Map.of() : earlier.byQualifiedName);
        reuseLists(byService, earlier == null ? Map.of() : earlier.byService);
        reuseLists(failover, earlier == null ? Map.of() : earlier.failover);
    }

    /** Returns the sites in the order of failover, without their services. */
    private static List<Site> sitesOf(List<Site.Link> links) {
        Map<String, List<Site.Link>> bySite =
                links.stream()
                        .sorted(Comparator.comparing(Site.Link::node))
                        .collect(
                                Collectors.groupingBy(
                                        it -> it.report().site(),
                                        TreeMap::new,
                                        Collectors.toList()));
        return bySite.entrySet().stream()
                .map(it -> new Site(it.getKey(), it.getValue(), List.of()))
                .sorted(Comparator.comparingInt(site -> leading(site.links()).order()))
                .toList();
    }

    /**
     * Chooses one of the links that local nodes have to the same site. Links of responsive nodes
     * are preferred. Among those, the link that puts the site earliest in the failover order wins.
     */
    private static SiteLink leading(List<Site.Link> links) {
        return Collections.min(
                        links,
                        Comparator.comparing((Site.Link it) -> !it.isReplying())
                                .thenComparingInt(it -> it.report().order()))
                .report();
    }

    /**
     * Adds the instances of another site to the lookup maps, and returns a copy of the site that
     * lists the names of their services.
     */
    private Site addImports(Site site, List<CatalogEntry> imports) {
        boolean isLinked = site.state() == SiteLink.State.LINKED;
        List<CatalogEntry> entries = imports.stream().map(it -> withStatus(it, isLinked)).toList();
        List<String> names = new ArrayList<>();
        for (CatalogEntry entry : entries) {
            String name = entry.instance().qualifiedService();
            if (add(byQualifiedName, name.toLowerCase(Locale.ROOT), entry) == 1) {
                names.add(name);
            }
            String service = entry.instance().key().service();
            add(byService, service, entry);
            if (remoteOf(entry).isFailover()) {
                add(failover, service, entry);
            }
        }
        return new Site(site.name(), site.links(), names);
    }

    /** Adds an entry to the list of a name, and returns the new size of that list. */
    private static int add(Map<String, List<CatalogEntry>> lists, String name, CatalogEntry entry) {
        List<CatalogEntry> list = lists.computeIfAbsent(name, any -> new ArrayList<>());
        list.add(entry);
        return list.size();
    }

    /**
     * Returns the entry of another site's instance with its status set. It is ALIVE if the site is
     * linked and a local node still announces the instance, and SUSPECT otherwise.
     */
    private static CatalogEntry withStatus(CatalogEntry entry, boolean isLinked) {
        MemberStatus status =
                isLinked && !entry.isOrphan() ? MemberStatus.ALIVE : MemberStatus.SUSPECT;
        return new CatalogEntry(entry.node(), status, false, entry.instance(), entry.hold());
    }

    private static Instance.Remote remoteOf(CatalogEntry entry) {
        return entry.instance().remote().orElseThrow();
    }

    private static void reuseLists(
            Map<String, List<CatalogEntry>> lists, Map<String, List<CatalogEntry>> earlier) {
        lists.replaceAll((name, list) -> reuse(list, earlier.get(name)));
    }

    /** Returns the earlier list if it is equal, and otherwise an immutable copy of the new one. */
    static <T> List<T> reuse(List<T> list, @Nullable List<T> earlier) {
        return earlier != null && list.equals(earlier) ? earlier : List.copyOf(list);
    }

    List<Site> sites() {
        return sites;
    }

    Optional<String> home() {
        return home;
    }

    /**
     * Returns the names of the other sites' services that are to appear in the catalog's list of
     * services. Each name has a site suffix, as in {@code orders--west}.
     */
    List<String> listedNames() {
        return byQualifiedName.values().stream()
                .filter(entries -> entries.stream().anyMatch(it -> remoteOf(it).isListed()))
                .map(entries -> entries.get(0).instance().qualifiedService())
                .toList();
    }

    /**
     * Strips the local site's suffix from a service name: in the site {@code east}, {@code
     * orders--east} becomes {@code orders}. Returns null if the name does not have that suffix.
     */
    @Nullable String localName(String name) {
        if (lastHome.isEmpty()) {
            return null;
        }
        ServiceName parsed = ServiceName.parse(name);
        return parsed.site().equals(lastHome) ? parsed.service() : null;
    }
}
