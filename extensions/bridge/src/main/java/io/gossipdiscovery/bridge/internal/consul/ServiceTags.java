package io.gossipdiscovery.bridge.internal.consul;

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

/**
 * Remembers the Consul tags that all local instances of a service have in common. Instances from
 * other sites inherit these tags, so clients that look the service up by a tag can fail over too.
 * The tags are kept after the last local instance has stopped. Not thread-safe.
 */
public final class ServiceTags {
    /**
     * Maximum number of services whose tags are remembered. At the limit, the least recently used
     * one is dropped.
     */
    private static final int MAX_SERVICES = 4096;

    private record Tags(Selection selection, List<String> common) {}

    private final Router here = Router.create().withoutFailover().withoutRecordingLookups();
    private final Map<String, Tags> services = new LruMap<>(MAX_SERVICES);
    private long catalogVersion = -1;

    /**
     * Records the tags that the local instances of each service have in common. Must be called
     * after each change of the catalog.
     */
    public void update(Catalog catalog) {
        if (catalog.version() <= catalogVersion || catalog.sites().isEmpty()) {
            return;
        }
        catalogVersion = catalog.version();
        for (String service : catalog.services()) {
            String key = service.toLowerCase(Locale.ROOT);
            Selection selection = here.select(catalog, key);
            Tags last = services.get(key);
            if (last == null || last.selection != selection) {
                remember(key, selection);
            }
        }
    }

    private void remember(String service, Selection selection) {
        List<Instance> local = (selection.entries().isEmpty()
                        ? selection.leftOut().keySet()
                        : selection.entries())
                .stream()
                        .filter(it -> it.site().isEmpty())
                        .map(CatalogEntry::instance)
                        .toList();
        if (local.isEmpty()) {
            return;
        }
        List<String> common = new ArrayList<>(ConsulTags.of(local.get(0)));
        local.forEach(it -> common.retainAll(ConsulTags.of(it)));
        services.put(service, new Tags(selection, List.copyOf(common)));
    }

    /**
     * Returns the tags of an instance. An instance of another site has none if it was looked up by
     * a site-qualified name such as {@code orders--west}.
     */
    public List<String> of(String askedName, CatalogEntry entry) {
        if (entry.site().isEmpty()) {
            return ConsulTags.of(entry.instance());
        }
        Tags tags = services.get(askedName.toLowerCase(Locale.ROOT));
        return tags == null ? List.of() : tags.common;
    }
}
