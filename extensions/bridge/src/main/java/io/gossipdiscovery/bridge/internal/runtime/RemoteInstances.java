package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.ClientView;
import io.gossipdiscovery.model.Instance;
import java.util.LinkedHashSet;
import java.util.Set;

/** Helper methods with which the bridge's APIs present the instances of other sites. */
public final class RemoteInstances {
    private RemoteInstances() {}

    /**
     * Returns the names in {@link Catalog#services}, plus the site-qualified names of all services
     * imported from other sites.
     */
    public static Set<String> withUnlisted(Catalog catalog) {
        Set<String> names = new LinkedHashSet<>(catalog.services());
        catalog.sites().forEach(site -> names.addAll(site.services()));
        return names;
    }

    /**
     * Returns an instance as the bridge's clients should see it. An instance of another site gets
     * the id and metadata from {@link ClientView}, which identify that site. A local instance is
     * returned unchanged.
     */
    public static Instance shown(String askedName, Instance instance) {
        if (instance.site().isEmpty()) {
            return instance;
        }
        ClientView view = ClientView.of(askedName, instance);
        Instance named = instance.withId(view.id());
        try {
            return named.withMetadata(view.metadata());
        } catch (IllegalArgumentException e) {
            // The metadata is at its size limit, so the site cannot be added to it.
            return named;
        }
    }
}
