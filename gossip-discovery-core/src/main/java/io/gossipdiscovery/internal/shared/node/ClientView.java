package io.gossipdiscovery.internal.shared.node;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.ServiceName;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The names and the metadata of an instance as a client sees them. Spring Cloud, Eureka and Consul
 * have no field for a site, so the site of an imported instance has to appear in these values.
 * Immutable.
 *
 * @param service ends in the site if the client has asked for a name such as {@code orders--west}
 * @param id ends in the site if the client has asked for the plain name, because two sites may use
 *     the same ids
 * @param metadata has the entry {@link #SITE}, and a zone that ends in the site, because a zone of
 *     another site is not the client's zone of the same name
 */
public record ClientView(String service, String id, Map<String, String> metadata) {
    /** Metadata key for the other site in which an instance runs. */
    public static final String SITE = "gossip.site";

    /**
     * Returns the view of an instance. An instance of this site appears as it is.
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

    /** Replaces the id by its hash if the result would be longer than an id may be. */
    private static String idInSite(String id, String site) {
        String full = ServiceName.inSite(id, site);
        return Limits.utf8Length(full) <= Limits.NAME_BYTES
                ? full
                : ServiceName.inSite(Integer.toHexString(id.hashCode()), site);
    }
}
