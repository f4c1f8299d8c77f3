package io.gossipdiscovery.bridge.internal.eureka;

import io.gossipdiscovery.bridge.internal.http.HttpStatusException;
import io.gossipdiscovery.bridge.internal.registry.EurekaRegistration;
import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.internal.catalog.ClientView;
import io.gossipdiscovery.model.ServiceName;

import java.util.Optional;

/**
 * Prevents Eureka clients from registering service names and metadata that are reserved for
 * instances of other sites.
 */
final class SiteNameValidator {
    private SiteNameValidator() {}

    /**
     * Returns whether a service name has the suffix of the local site or of a known remote site, as
     * in {@code orders--west}.
     */
    static boolean hasSite(Catalog catalog, String name) {
        return ServiceName.parse(name)
                .site()
                .filter(
                        site ->
                                catalog.home().equals(Optional.of(site))
                                        || catalog.sites().stream()
                                                .anyMatch(it -> it.name().equals(site)))
                .isPresent();
    }

    /** Returns why a registration must be refused, or empty if it uses no reserved name. */
    static Optional<String> problem(Catalog catalog, EurekaRegistration it) {
        if (hasSite(catalog, it.instance().service())
                || it.vips().stream().anyMatch(vip -> hasSite(catalog, vip))) {
            return Optional.of("its name or VIP address ends in the name of a site");
        }
        return it.instance().metadata().containsKey(ClientView.SITE)
                ? Optional.of("only link nodes set the metadata " + ClientView.SITE)
                : Optional.empty();
    }

    /**
     * Returns the registration unchanged, or throws a {@link HttpStatusException} if it uses a
     * reserved name.
     */
    static EurekaRegistration check(Catalog catalog, EurekaRegistration registration) {
        Optional<String> problem = problem(catalog, registration);
        if (problem.isPresent()) {
            throw new HttpStatusException(
                    403, "The bridge does not list this instance: " + problem.get() + ".");
        }
        return registration;
    }
}
