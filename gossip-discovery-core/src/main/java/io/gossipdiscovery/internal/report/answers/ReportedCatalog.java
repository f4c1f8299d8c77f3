package io.gossipdiscovery.internal.report.answers;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ServiceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A copy of one node's catalog, for a client that runs no node. It has the entries with the states
 * that the node has given them, and the selections that the node has computed, so the client
 * decides nothing itself. Immutable.
 *
 * @param listings what the node answers for each name that a caller can look up, by that name in
 *     lower case
 */
public record ReportedCatalog(
        long version, List<String> services, List<Site> sites, Optional<String> home, Map<String, Listing> listings)
        implements Catalog {

    static final Listing NONE = new Listing(
            List.of(), List.of(), new Selection(List.of(), List.of(), Map.of(), Map.of(), Optional.empty(), false));

    /** The results of the catalog's methods for one name. */
    record Listing(List<CatalogEntry> all, List<CatalogEntry> remote, Selection selection) {

        static Listing of(Catalog catalog, String name) {
            return new Listing(catalog.all(name), catalog.remote(name), catalog.select(name));
        }

        Stream<CatalogEntry> entries() {
            return Stream.of(all, remote).flatMap(List::stream);
        }

        /** Removes entries from the lists, but not from the selection. */
        private Listing without(Predicate<CatalogEntry> isRemoved) {
            UnaryOperator<List<CatalogEntry>> rest =
                    it -> it.stream().filter(isRemoved.negate()).toList();
            return new Listing(rest.apply(all), rest.apply(remote), selection);
        }
    }

    /**
     * Copies a catalog.
     *
     * @param only the one name whose instances and selection to copy, or empty to copy all
     */
    public static ReportedCatalog of(Catalog catalog, Optional<String> only) {
        Map<String, Listing> listings = new TreeMap<>();
        for (String name : only.map(List::of).orElseGet(() -> namesIn(catalog))) {
            listings.put(name.toLowerCase(Locale.ROOT), Listing.of(catalog, name));
        }
        return new ReportedCatalog(catalog.version(), catalog.services(), catalog.sites(), catalog.home(), listings);
    }

    /** Returns all names that lead to instances, including those that the catalog does not list. */
    private static List<String> namesIn(Catalog catalog) {
        List<String> names = new ArrayList<>(catalog.services());
        for (Site site : catalog.sites()) {
            for (String imported : site.services()) {
                names.add(imported);
                names.add(ServiceName.parse(imported).service());
            }
        }
        catalog.home().ifPresent(home -> catalog.services().forEach(it -> names.add(ServiceName.inSite(it, home))));
        return names;
    }

    /**
     * Returns a copy without some entries. Only the selections that contained one are recomputed.
     */
    public ReportedCatalog without(Predicate<CatalogEntry> isUnusable) {
        ReportedCatalog filtered = map((name, it) -> it.without(isUnusable));
        return filtered.map((name, it) -> it.equals(listings.get(name))
                ? it
                : new Listing(it.all, it.remote, filtered.select(name, any -> true)));
    }

    private ReportedCatalog map(BiFunction<String, Listing, Listing> change) {
        Map<String, Listing> changed = new TreeMap<>(listings);
        changed.replaceAll(change);
        return new ReportedCatalog(version, services, sites, home, changed);
    }

    private Listing find(String service) {
        return listings.getOrDefault(service.toLowerCase(Locale.ROOT), NONE);
    }

    @Override
    public List<CatalogEntry> all(String service) {
        return find(service).all;
    }

    @Override
    public List<CatalogEntry> remote(String service) {
        return find(service).remote;
    }

    @Override
    public Selection select(String service) {
        return find(service).selection;
    }

    /**
     * Computes the selection from the reported states, because the node cannot apply the filter.
     */
    @Override
    public Selection select(String service, Predicate<Instance> filter) {
        return Router.create().withFilter(filter).select(this, service);
    }
}
