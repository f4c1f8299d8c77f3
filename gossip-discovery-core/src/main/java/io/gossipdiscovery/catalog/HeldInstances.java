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
 *       {@linkplain InstanceState#UNCONFIRMED unconfirmed}, until a node holds or withdraws it, or
 *       a check of its port shows that it has stopped.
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
     * Announces an instance on behalf of another process. If an instance with the same key but
     * different details is already announced, by this or any other node, it is replaced. Several
     * nodes can announce an identical instance at the same time.
     *
     * @throws IllegalArgumentException if this node would announce more than 2,560 such instances
     *     or 2 MB, or if other nodes would drop the instance because it has a loopback, link-local
     *     or multicast address
     * @throws IllegalStateException if this node has left or is closed
     */
    void hold(Instance instance, Holding holding);

    /**
     * Stops announcing the instance from this node. The instance stays listed if another node
     * announces it too.
     *
     * <p>An instance that was announced as {@link Holding#UNREACHABLE} may still be running, so it
     * stays listed as {@linkplain InstanceState#UNCONFIRMED unconfirmed}.
     */
    void release(Instance.Key key);

    /**
     * Removes an instance from the catalogs of all nodes, regardless of which nodes announce it.
     * This also removes one that no node announces any more. The instance does not have to be in
     * this node's own catalog.
     */
    void withdraw(Instance.Key key);

    /**
     * Returns the instance with the given key that this node announces on behalf of another
     * process. The result is empty if there is none, or if another node has since changed or
     * withdrawn it.
     */
    Optional<Instance> get(Instance.Key key);

    /**
     * Announces the state of this node's connection (link) to another {@link Site}, replacing the
     * previous state.
     *
     * <p>Catalogs list the instances of a site only while some node announces a link to it. To
     * import a site, first announce the link, then pass all of the site's instances to {@link
     * #hold}. Only then announce the link with the state {@code LINKED}.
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
