package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The services of the cluster, as a node knows them at one moment. Immutable, and reading does no
 * I/O. Only this library implements this interface.
 *
 * <p>The catalog lists what exists. To learn which instances to call, use {@link #select}.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface Catalog {
    /**
     * Returns a number that grows with each change. Versions of different nodes cannot be compared.
     */
    long version();

    /**
     * Returns the sorted names of the services that have instances here, or {@linkplain #remote
     * remote} ones.
     *
     * <p>A service that is imported from another site has the site as a suffix, as in {@code
     * orders--west}. If it is imported only for failover, it is listed just as {@code orders}.
     * Otherwise, a gateway that creates a route for each name would get two routes to the service.
     */
    List<String> services();

    /**
     * Returns all instances of a service, whatever their {@linkplain CatalogEntry#state state}.
     * First come those that live nodes run, then those that they {@linkplain ExternalInstances
     * register}, in the same order on all nodes. Last come those that {@linkplain
     * CatalogEntry#isRegistered are no longer registered}, but that may still run. Later catalogs
     * return the same list object until it changes.
     *
     * <p>With several {@linkplain Site sites}, {@code orders--west} has the instances of {@code
     * orders} that are imported from the site {@code west}. A name that ends in the {@linkplain
     * #home local site} is equivalent to the plain service name.
     *
     * @param service the name, in any case. If it is unknown, the list is empty
     */
    List<CatalogEntry> all(String service);

    /**
     * Returns the instances of a service to call, and why the others are left out. This method is
     * cheap enough to invoke for every request.
     *
     * @param service the name, in any case. If it is unknown, the selection has no instances
     */
    Selection select(String service);

    /**
     * Returns the selection that a service has if only the instances that pass a filter can be
     * called. It is computed on each call, so keep it while the {@link #version} stays the same.
     */
    Selection select(String service, Predicate<Instance> filter);

    /**
     * Returns the instances of other sites to which a service fails over, with the sites in
     * failover order. Later catalogs return the same list object until it changes.
     *
     * @param service the case-insensitive service name. If it has a site suffix, as in {@code
     *     orders--west}, the list is empty
     */
    List<CatalogEntry> remote(String service);

    /**
     * Returns the other sites (clusters) in the order in which calls fail over to them. The list is
     * empty if no node links this site to another one.
     */
    List<Site> sites();

    /**
     * Returns the name of the local {@linkplain Site site}, as configured on the nodes that link it
     * to other sites. The result is empty if there is no such node.
     */
    Optional<String> home();

    /**
     * Returns the weight of a site, which is the percentage of failover traffic from other sites
     * that it accepts. Less than 100 means that an operator drains it. If link nodes disagree, the
     * lowest value counts.
     *
     * @param site the name of this site or of another one. For an unknown site, the result is 100
     */
    default int weightOf(String site) {
        IntStream own = sites().stream()
                .flatMap(it -> it.links().stream())
                .filter(it -> it.isReplying() && it.report().home().equals(site))
                .mapToInt(it -> it.report().homeWeight());
        IntStream imported = sites().stream()
                .filter(it -> it.name().equals(site))
                .flatMap(it -> it.services().stream())
                .flatMap(it -> all(it).stream())
                .mapToInt(CatalogEntry::siteWeight);
        return IntStream.concat(own, imported).min().orElse(SiteLink.FULL_WEIGHT);
    }
}
