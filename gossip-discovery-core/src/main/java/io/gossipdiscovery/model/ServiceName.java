package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * A name that a caller asks for: a service such as {@code orders}, or a service in one site such as
 * {@code orders--west}. This is the only class that knows how the two parts are written as one
 * text. Immutable.
 *
 * @param service the name of the service, in the case that the caller has used
 * @param site the name of a site, or empty if the caller has named none
 * @since 0.1.0
 */
@UnstableApi
public record ServiceName(String service, Optional<String> site) {
    private static final String SEPARATOR = "--";

    /**
     * Validates the site name. The service name is not validated, because an application may look
     * up any string as a service.
     *
     * @throws IllegalArgumentException if the site is {@linkplain SiteLink#isName not a valid name}
     */
    public ServiceName {
        Objects.requireNonNull(service, "service");
        site.ifPresent(SiteLink::checkName);
    }

    /**
     * Splits a name at its last pair of hyphens, provided that what follows could be the name of a
     * site. The result depends only on the text, so that site does not have to exist.
     */
    public static ServiceName parse(String name) {
        int at = name.lastIndexOf(SEPARATOR);
        String site = at < 1 ? "" : name.substring(at + SEPARATOR.length()).toLowerCase(Locale.ROOT);
        return !site.isEmpty() && SiteLink.isName(site)
                ? new ServiceName(name.substring(0, at), Optional.of(site))
                : new ServiceName(name, Optional.empty());
    }

    /**
     * Appends a site to the name of a service, an instance or a zone. For {@code orders} and {@code
     * west}, the result is {@code orders--west}.
     */
    public static String inSite(String name, String site) {
        return name + SEPARATOR + site;
    }

    /** Returns the name as a caller writes it, such as {@code orders--west}. */
    @Override
    public String toString() {
        return site.isEmpty() ? service : inSite(service, site.get());
    }
}
