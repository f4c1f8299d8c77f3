package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.SiteLink;

import java.util.List;
import java.util.Optional;

/**
 * The instances that a node announces for other processes, such as a database or an application
 * with Eureka's client. Available from {@code GossipDiscovery.held()}.
 *
 * <p>The node is said to <em>hold</em> these instances. They differ from the instances that it runs
 * itself:
 *
 * <ul>
 *   <li>If the holding node dies, leaves or restarts, the nodes that know the instance keep it as
 *       an {@linkplain CatalogEntry#isOrphan orphan}. After two minutes, an orphan gets calls only
 *       as a last resort. It is kept until a node holds or withdraws the instance, or until a check
 *       of its port shows that it has stopped.
 *   <li>Several nodes may hold the same instance, which is still listed only once. If one of them
 *       changes or withdraws the instance, the others drop their copies.
 *   <li>A held instance is not listed while any node itself runs an instance of that service with
 *       the same id, or with the same host and port.
 *   <li>The node does not drain a held instance, and does not check whether it is running.
 * </ul>
 *
 * <p>Thread-safe. No method does I/O. Changes reach the catalog a moment later, and changes in
 * quick succession are sent together. Only this library implements this interface.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface HeldInstances {
    /**
     * Announces an instance, replacing any announcement with the same key by any node. If another
     * node has announced an equal instance, both nodes hold it.
     *
     * @throws IllegalArgumentException if this node would hold more than 2,560 instances or 2 MB,
     *     or if other nodes would drop the instance because it has a loopback, link-local or
     *     multicast address
     * @throws IllegalStateException if this node has left or is closed
     */
    void hold(Instance instance, Holding holding);

    /**
     * Stops announcing the instance from this node. The instance stays listed if another node
     * announces it too. If this node had lost contact with it, the catalogs keep it as an
     * {@linkplain CatalogEntry#isOrphan orphan}. That applies if it was announced as {@link
     * Holding#EXPIRED} or {@link Holding#UNREACHABLE}, or if its site is disconnected.
     */
    void release(Instance.Key key);

    /**
     * Removes an instance from the catalogs of all nodes, regardless of which nodes announce it.
     * This works even if this node does not know the instance, and others keep it only as an
     * {@linkplain CatalogEntry#isOrphan orphan}.
     */
    void withdraw(Instance.Key key);

    /**
     * Returns the instance with the given key that this node announces on behalf of another
     * process. The result is empty if there is none, or if another node has since changed or
     * withdrawn it.
     */
    Optional<Instance> get(Instance.Key key);

    /**
     * Announces the state of this node's link to another {@link Site}, replacing the previous
     * state. Catalogs list the instances of that site only while some node has a link to it.
     * Therefore, announce the link before passing the site's instances to {@link #hold}, and report
     * LINKED only after passing all of them.
     *
     * @throws IllegalArgumentException if this node would have more than 64 links, or its metadata
     *     would become too large
     * @throws IllegalStateException if this node has left or is closed
     */
    void announce(SiteLink link);

    /**
     * Announces a problem of this node to all members, replacing the previous problem of the same
     * kind. An unchanged problem is not sent again, so this method can be called periodically. It
     * has no effect after the node has left.
     *
     * @param detail as in {@link NodeProblem}, or empty if there is no such problem now. Each
     *     change is gossiped, so it should not contain numbers that change all the time
     * @throws IllegalArgumentException if nodes do not {@linkplain ProblemKind#isAnnounced
     *     announce} this kind
     */
    void announce(ProblemKind kind, Optional<String> detail);

    /**
     * Returns all instances that this node announces on behalf of other processes, sorted by
     * service, site and id.
     */
    List<Instance> all();
}
