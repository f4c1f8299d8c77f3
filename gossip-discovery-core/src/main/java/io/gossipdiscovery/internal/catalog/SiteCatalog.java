package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.MemberStatus;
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
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the records of links and their imports among the held instances. Immutable. */
final class SiteCatalog {
    /** The held instances without the records. Each import has its site, and the site's status. */
    private final Map<String, List<CatalogEntry>> held;

    /** The imports to which each service fails over, by its plain name in lower case. */
    private final Map<String, List<CatalogEntry>> remote = new HashMap<>();

    private final Map<String, Imports> imports = new HashMap<>();
    private final List<Site> sites;
    private final Optional<String> home;

    /** Outlives the link nodes, because the ingress of this site calls names that end in it. */
    private final Optional<String> lastHome;

    /**
     * The imports of one service from one site.
     *
     * @param source the held instances from which the two other lists are made
     * @param renamed those to which the service fails over, under its plain name
     */
    private record Imports(
            List<CatalogEntry> source,
            boolean isLinked,
            List<CatalogEntry> entries,
            List<CatalogEntry> renamed) {}

    /**
     * Takes the lists that are equal from {@code earlier}, so that they keep their identity.
     *
     * @param all the held instances by the name of their service in lower case
     * @param seed differs between nodes, so that they do not all call the same imports
     */
    SiteCatalog(Map<String, List<CatalogEntry>> all, long seed, @Nullable SiteCatalog earlier) {
        held = new HashMap<>(all);
        List<CatalogEntry> records = held.remove(LinkRecords.SERVICE);
        Map<String, List<String>> keysBySite = new HashMap<>();
        if (records != null) {
            for (String key : new TreeSet<>(held.keySet())) {
                Site.siteOf(key)
                        .ifPresent(
                                it ->
                                        keysBySite
                                                .computeIfAbsent(it, any -> new ArrayList<>())
                                                .add(key));
            }
        }
        List<Site> found = new ArrayList<>();
        for (Site site : records == null ? List.<Site>of() : sitesOf(records)) {
            List<String> services = new ArrayList<>();
            for (String key : keysBySite.getOrDefault(site.name(), List.of())) {
                services.add(addImports(site, key, seed, earlier));
            }
            found.add(new Site(site.name(), site.links(), services));
        }
        sites = earlier != null && found.equals(earlier.sites) ? earlier.sites : List.copyOf(found);
        List<Site.Link> links = sites.stream().flatMap(it -> it.links().stream()).toList();
        home = links.isEmpty() ? Optional.empty() : Optional.of(leading(links).home());
        lastHome = home.isPresent() || earlier == null ? home : earlier.lastHome;
        remote.replaceAll(
                (key, list) -> same(list, earlier == null ? null : earlier.remote.get(key)));
    }

    /** Returns the sites in the order of fail-over, without their services. */
    private static List<Site> sitesOf(List<CatalogEntry> records) {
        Map<String, List<Site.Link>> links = new TreeMap<>();
        for (CatalogEntry entry : records) {
            SiteLink report = LinkRecords.read(entry.instance()).orElse(null);
            if (report != null) {
                links.computeIfAbsent(report.site(), any -> new ArrayList<>())
                        .add(
                                new Site.Link(
                                        entry.node(),
                                        entry.status() == MemberStatus.ALIVE,
                                        report));
            }
        }
        links.values().forEach(it -> it.sort(Comparator.comparing(Site.Link::node)));
        return links.entrySet().stream()
                .map(it -> new Site(it.getKey(), it.getValue(), List.of()))
                .sorted(Comparator.comparingInt(site -> leading(site.links()).order()))
                .toList();
    }

    /**
     * Returns the report that counts if link nodes differ: the first in order, of those that reply.
     */
    private static SiteLink leading(List<Site.Link> links) {
        return Collections.min(
                        links,
                        Comparator.comparing((Site.Link it) -> !it.isReplying())
                                .thenComparingInt(it -> it.report().order()))
                .report();
    }

    /** Returns the name of the imported service. */
    private String addImports(Site site, String key, long seed, @Nullable SiteCatalog earlier) {
        List<CatalogEntry> source = held.getOrDefault(key, List.of());
        boolean isLinked = site.state() == SiteLink.State.LINKED;
        Imports it = earlier == null ? null : earlier.imports.get(key);
        if (it == null || it.source != source || it.isLinked != isLinked) {
            List<CatalogEntry> entries =
                    source.stream().map(entry -> imported(entry, site.name(), isLinked)).toList();
            List<CatalogEntry> renamed =
                    entries.stream()
                            .filter(
                                    entry ->
                                            entry.instance().metadata().containsKey(Site.FAIL_OVER))
                            .flatMap(entry -> renamed(entry, site.name()).stream())
                            .sorted(Comparator.comparingLong(entry -> rank(entry, seed)))
                            .toList();
            it =
                    new Imports(
                            source,
                            isLinked,
                            same(entries, it == null ? null : it.entries),
                            renamed);
        }
        imports.put(key, it);
        held.put(key, it.entries);
        if (!it.renamed.isEmpty()) {
            remote.computeIfAbsent(Site.withoutSite(key), any -> new ArrayList<>())
                    .addAll(it.renamed);
        }
        return source.get(0).instance().service();
    }

    /** An orphan is not trusted: a link node with a working link would hold it if it still ran. */
    private static CatalogEntry imported(CatalogEntry entry, String site, boolean isLinked) {
        CatalogEntry.Hold hold = entry.hold().orElseThrow();
        return new CatalogEntry(
                entry.node(),
                isLinked && !hold.isOrphan() ? MemberStatus.ALIVE : MemberStatus.SUSPECT,
                false,
                entry.instance(),
                Optional.of(
                        new CatalogEntry.Hold(
                                hold.holding(), hold.claim(), hold.isOrphan(), Optional.of(site))));
    }

    /** Moves the site from the service to the id, because two sites may use the same ids. */
    private static Optional<CatalogEntry> renamed(CatalogEntry entry, String site) {
        Instance instance = entry.instance();
        String id = Site.nameIn(instance.id(), site);
        if (Limits.utf8Length(id) > Limits.NAME_BYTES) {
            id = Site.nameIn(Integer.toHexString(id.hashCode()), site);
        }
        try {
            Instance plain = instance.withService(Site.withoutSite(instance.service())).withId(id);
            return Optional.of(
                    new CatalogEntry(entry.node(), entry.status(), false, plain, entry.hold()));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // such as a---us, whose plain name would end in a hyphen
        }
    }

    private static long rank(CatalogEntry entry, long seed) {
        return new SplittableRandom(seed << 32 ^ entry.instance().id().hashCode()).nextLong();
    }

    private static List<CatalogEntry> same(
            List<CatalogEntry> list, @Nullable List<CatalogEntry> earlier) {
        return earlier != null && list.equals(earlier) ? earlier : List.copyOf(list);
    }

    Map<String, List<CatalogEntry>> held() {
        return held;
    }

    Map<String, List<CatalogEntry>> remote() {
        return remote;
    }

    List<Site> sites() {
        return sites;
    }

    Optional<String> home() {
        return home;
    }

    /** Returns whether a name in lower case is that of an imported service. */
    boolean isImported(String key) {
        return imports.containsKey(key);
    }

    /** Returns whether a name in lower case is imported only for fail-over. */
    boolean isUnlisted(String key) {
        Imports it = imports.get(key);
        return it != null
                && it.entries.stream()
                        .allMatch(
                                entry ->
                                        Site.UNLISTED.equals(
                                                entry.instance().metadata().get(Site.FAIL_OVER)));
    }

    /**
     * Returns {@code orders} for the name with the own site, such as {@code orders--eu}. Returns
     * null for other names, and for an import, which other sites must not reach through this one.
     */
    @Nullable String localName(String service) {
        if (lastHome.isEmpty() || !Site.siteOf(service).equals(lastHome)) {
            return null;
        }
        String key = Site.withoutSite(service).toLowerCase(Locale.ROOT);
        return isImported(key) ? null : key;
    }
}
