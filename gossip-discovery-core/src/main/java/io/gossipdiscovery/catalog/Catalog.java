package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.SiteLink;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The services of the cluster, as a node knows them at one moment. Immutable, and reading does no
 * I/O. Only this library implements this interface.
 *
 * <p>The catalog lists what exists. To learn which instances to call, use {@link
 * io.gossipdiscovery.GossipDiscovery#route}.
 *
 * @since 0.1.0
 */
public interface Catalog {
    /**
     * Returns a number that grows with each change. Versions of different nodes cannot be compared.
     */
    long version();

    /**
     * Returns the sorted names of the services that have live, {@linkplain #dead dead} or
     * {@linkplain #remote remote} instances.
     *
     * <p>A service that is imported from another site has the site as a suffix, as in {@code
     * orders--west}. If it is imported only for failover, it is listed just as {@code orders}.
     * Otherwise, a gateway that creates a route for each name would get two routes to the service.
     */
    List<String> services();

    /**
     * Returns the instances of a service that run on live nodes, followed by those that nodes
     * {@linkplain HeldInstances announce for other processes}, regardless of their status. The
     * order is the same on all nodes. Later catalogs return the same list object until it changes.
     *
     * <p>With several {@linkplain Site sites}, {@code orders--west} has the instances of {@code
     * orders} that are imported from the site {@code west}. A name that ends in the {@linkplain
     * #home local site} is equivalent to the plain service name.
     *
     * @param service the name, in any case. If it is unknown, the list is empty
     */
    List<CatalogEntry> all(String service);

    /**
     * Returns the instances of a service whose nodes were declared dead. They may still answer
     * calls, for example if a firewall blocks only the gossip port, so they are a last resort.
     *
     * <p>The list has only instances that were {@code UP} and have a port. The catalog of a {@code
     * NodeReader} has no dead instances.
     *
     * <p>Entries do not expire. An instance is removed when its port refuses a connection, or when
     * the port does not reply although this node can reach others. It is also removed when a node
     * is alive again at the dead node's address, or when a member announces an instance with the
     * same host and port.
     *
     * @param service the service name, ignoring case. If it is unknown, the list is empty
     */
    @UnstableApi
    List<CatalogEntry> dead(String service);

    /**
     * Returns the results of this node's port checks. The node periodically connects to every
     * instance that is suspect, dead or {@linkplain CatalogEntry#isOrphan no longer announced by
     * any node}. If many checks fail at once, it assumes a fault in its own network and marks none
     * of the instances as unreachable. An instance is missing from the map if its checks are
     * inconclusive. Later catalogs return the same map object until it changes.
     */
    @UnstableApi
    Map<Instance, PortStatus> portChecks();

    /**
     * Returns the instances of other sites to which a service fails over, with the sites in
     * failover order. Later catalogs return the same list object until it changes.
     *
     * @param service the case-insensitive service name. If it has a site suffix, as in {@code
     *     orders--west}, the list is empty
     */
    @UnstableApi
    List<CatalogEntry> remote(String service);

    /**
     * Returns all known instances of a service that run in other {@linkplain Site sites}, whether
     * or not the service fails over to them. They are ordered as in {@link #remote}. Later catalogs
     * return the same list object until its content changes.
     *
     * @param service the service name, ignoring case. For a name with a site suffix, such as {@code
     *     orders--west}, the list is empty
     */
    @UnstableApi
    List<CatalogEntry> imports(String service);

    /**
     * Returns the other sites (clusters) in the order in which calls fail over to them. The list is
     * empty if no node links this site to another one.
     */
    @UnstableApi
    List<Site> sites();

    /**
     * Returns the name of the local {@linkplain Site site}, as configured on the nodes that link it
     * to other sites. The result is empty if there is no such node.
     */
    @UnstableApi
    Optional<String> home();

    /**
     * Returns the weight of a site, which is the percentage of failover traffic from other sites
     * that it accepts. Less than 100 means that an operator drains it. If link nodes disagree, the
     * lowest value counts.
     *
     * @param site the name of this site or of another one. For an unknown site, the result is 100
     */
    @UnstableApi
    default int weightOf(String site) {
        IntStream own =
                sites().stream()
                        .flatMap(it -> it.links().stream())
                        .filter(it -> it.isReplying() && it.report().home().equals(site))
                        .mapToInt(it -> it.report().homeWeight());
        IntStream imported =
                sites().stream()
                        .filter(it -> it.name().equals(site))
                        .flatMap(it -> it.services().stream())
                        .flatMap(it -> all(it).stream())
                        .mapToInt(CatalogEntry::siteWeight);
        return IntStream.concat(own, imported).min().orElse(SiteLink.FULL_WEIGHT);
    }
}
