package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.catalog.Router;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Remembers the Consul tags or Eureka VIP addresses that all local instances of a service have in
 * common. Instances from other sites inherit these aliases, so clients that look the service up by
 * an alias can fail over too. The aliases are kept after the last local instance has stopped. Not
 * thread-safe.
 */
public final class ServiceAliases {
    /**
     * Maximum number of services whose aliases are remembered. At the limit, the least recently
     * used one is dropped.
     */
    private static final int MAX_SERVICES = 4096;

    private record Names(Selection selection, List<String> common) {}

    private final Router here = Router.create().withoutFailover().inBackground();
    private final Map<String, Names> services = new LruMap<>(MAX_SERVICES);
    private final Function<Instance, List<String>> namesOf;
    private long catalogVersion = -1;

    public ServiceAliases(Function<Instance, List<String>> namesOf) {
        this.namesOf = namesOf;
    }

    /**
     * Records the aliases (Consul tags or Eureka VIP addresses) that the local instances of each
     * service have in common. Must be called after each change of the catalog.
     */
    public void update(Catalog catalog) {
        if (catalog.version() <= catalogVersion || catalog.sites().isEmpty()) {
            return;
        }
        catalogVersion = catalog.version();
        for (String service : catalog.services()) {
            String key = service.toLowerCase(Locale.ROOT);
            Selection selection = here.select(catalog, key);
            Names last = services.get(key);
            if (last == null || last.selection != selection) {
                remember(key, selection);
            }
        }
    }

    private void remember(String service, Selection selection) {
        List<Instance> local =
                (selection.entries().isEmpty() ? selection.leftOut().keySet() : selection.entries())
                        .stream()
                                .filter(it -> it.site().isEmpty())
                                .map(CatalogEntry::instance)
                                .toList();
        if (local.isEmpty()) {
            return;
        }
        List<String> common = new ArrayList<>(namesOf.apply(local.get(0)));
        local.forEach(it -> common.retainAll(namesOf.apply(it)));
        services.put(service, new Names(selection, List.copyOf(common)));
    }

    /**
     * Returns the aliases of an instance. An instance of another site has none if it was looked up
     * by a site-qualified name such as {@code orders--west}.
     */
    public List<String> of(String askedName, CatalogEntry entry) {
        if (entry.site().isEmpty()) {
            return namesOf.apply(entry.instance());
        }
        Names names = services.get(askedName.toLowerCase(Locale.ROOT));
        return names == null ? List.of() : names.common;
    }
}
