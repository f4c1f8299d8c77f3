package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ServiceName;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The names and the metadata of an instance as a client sees them. Spring Cloud and Consul have no
 * field for a site, so the site of an instance from another cluster is encoded in these values.
 * Immutable.
 *
 * @param service the service name, with a site suffix if the client has asked for a name such as
 *     {@code orders--west}
 * @param id the instance id, with a site suffix if the client has asked for the plain name, because
 *     two sites may use the same ids
 * @param metadata the metadata with the entry {@link #SITE} added. The zone gets a site suffix, so
 *     that it is not confused with a local zone of the same name
 */
public record ClientView(String service, String id, Map<String, String> metadata) {
    /** Metadata key for the other site in which an instance runs. */
    public static final String SITE = "gossip.site";

    /**
     * Returns the service name, id and metadata to show to a client. They are unchanged for an
     * instance of the local site.
     *
     * @param askedName the name under which the client has found the instance
     */
    public static ClientView of(String askedName, Instance instance) {
        if (instance.site().isEmpty()) {
            return new ClientView(instance.service(), instance.id(), instance.metadata());
        }
        String site = instance.site().get();
        Map<String, String> metadata = new TreeMap<>(instance.metadata());
        metadata.put(SITE, site);
        metadata.computeIfPresent("zone", (key, zone) -> ServiceName.inSite(zone, site));
        boolean isPlainName = askedName.equalsIgnoreCase(instance.service());
        return new ClientView(
                isPlainName ? instance.service() : instance.qualifiedService(),
                isPlainName ? idInSite(instance.id(), site) : instance.id(),
                Collections.unmodifiableMap(metadata));
    }

    /**
     * Appends the site's name to an instance id. If the result would exceed the length limit, a
     * hash of the id is used in place of the id.
     */
    private static String idInSite(String id, String site) {
        String full = ServiceName.inSite(id, site);
        return Limits.utf8Length(full) <= Limits.NAME_BYTES
                ? full
                : ServiceName.inSite(Integer.toHexString(id.hashCode()), site);
    }
}
