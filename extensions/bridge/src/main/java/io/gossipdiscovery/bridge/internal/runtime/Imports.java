package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.Site;
import io.gossipdiscovery.model.Instance;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** What all APIs do with the instances of other sites. */
public final class Imports {
    /** Metadata key for the other site in which an instance runs, as in the starter. */
    public static final String SITE = "gossip.site";

    private Imports() {}

    /** Returns the listed services, and the imports that the catalog does not list. */
    public static Set<String> withUnlisted(Catalog catalog) {
        Set<String> names = new LinkedHashSet<>(catalog.services());
        catalog.sites().forEach(site -> names.addAll(site.services()));
        return names;
    }

    /**
     * Returns the instance that clients see. If it runs in another site, it names that site, also
     * in its zone: a zone there is not the client's zone of the same name.
     */
    public static Instance shown(CatalogEntry entry) {
        if (entry.site().isEmpty()) {
            return entry.instance();
        }
        String site = entry.site().get();
        Map<String, String> metadata = new HashMap<>(entry.instance().metadata());
        metadata.put(SITE, site);
        metadata.computeIfPresent("zone", (key, zone) -> Site.nameIn(zone, site));
        try {
            return entry.instance().withMetadata(metadata);
        } catch (IllegalArgumentException e) {
            return entry.instance(); // its metadata is full
        }
    }
}
