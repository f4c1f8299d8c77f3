package io.gossipdiscovery.catalog;

import java.util.List;

/**
 * The services of the cluster, as a node knows them at one moment. Immutable, and reading does no
 * I/O. Only this library implements this interface.
 *
 * <p>The catalog lists what exists. To learn which instances to call, use {@link
 * io.gossipdiscovery.GossipDiscovery#route}.
 */
public interface Catalog {
    /**
     * Returns a number that grows with each change. Versions of different nodes cannot be compared.
     */
    long version();

    /**
     * Returns the sorted names of the services that have live or {@linkplain #lost lost} instances.
     */
    List<String> services();

    /**
     * Returns the instances of a service that run on live nodes, and then the {@linkplain
     * HeldInstances held} ones, whatever their status. The order is the same on all nodes. Later
     * catalogs return the same list object until it changes.
     *
     * @param service the name, in any case. If it is unknown, the list is empty
     */
    List<CatalogEntry> all(String service);

    /**
     * Returns the instances of a service whose nodes were declared dead only because they did not
     * reply. They may still answer calls, for example if a firewall blocks only the gossip port.
     *
     * <p>The list has only instances that were {@code UP} and have a port. The node tries one
     * connection to each, and drops it if that does not succeed within 1.5 s. An instance also
     * leaves the list after {@code suspicion.isolation-timeout}, or when another node uses its
     * address. The catalog of a {@code NodeReader} has no lost instances.
     *
     * @param service the name, in any case. If it is unknown, the list is empty
     */
    List<CatalogEntry> lost(String service);
}
