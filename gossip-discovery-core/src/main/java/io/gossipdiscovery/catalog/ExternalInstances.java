package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.NodeProblem;
import io.gossipdiscovery.model.ProblemKind;
import io.gossipdiscovery.model.SiteLink;
import java.util.List;
import java.util.Optional;

/**
 * The instances that a node registers for other processes, such as a database or a program in
 * another language. Available from {@code GossipDiscovery.externalInstances()}.
 *
 * <p>These <em>external instances</em> differ from the instances that the node runs itself:
 *
 * <ul>
 *   <li>If the registering node dies, leaves or restarts, the nodes that know the instance keep it
 *       as {@linkplain InstanceState#UNCONFIRMED unconfirmed}, until a node registers or
 *       deregisters it, or a check of its port shows that it has stopped.
 *   <li>Several nodes may register the same instance, which is still listed only once. If one of
 *       them changes or deregisters the instance, the others drop their copies.
 *   <li>An external instance is not listed while any node itself runs an instance of that service
 *       with the same id, or with the same host and port.
 *   <li>The node does not drain an external instance, and does not check whether it is running.
 * </ul>
 *
 * <p>Thread-safe. No method does I/O. Changes reach the catalog a moment later, and changes in
 * quick succession are sent together. Only this library implements this interface.
 *
 * @since 0.1.0
 */
@UnstableApi
public interface ExternalInstances {
    /**
     * Registers an instance on behalf of another process. If an instance with the same key but
     * different details is already registered, by this or any other node, it is replaced. Several
     * nodes can register an identical instance at the same time.
     *
     * @throws IllegalArgumentException if this node would register more than 2,560 such instances
     *     or 2 MB, or if other nodes would drop the instance because it has a loopback, link-local
     *     or multicast address
     * @throws IllegalStateException if this node has left or is closed
     */
    void register(Instance instance, ExternalState state);

    /**
     * Removes this node's registration of the instance. The instance stays listed if another node
     * has registered it too.
     *
     * <p>An instance that was registered as {@link ExternalState#UNREACHABLE} may still be running,
     * so it stays listed as {@linkplain InstanceState#UNCONFIRMED unconfirmed}.
     */
    void release(Instance.Key key);

    /**
     * Removes an instance from the catalogs of all nodes, regardless of which nodes have registered
     * it. This also removes one that is unconfirmed. The instance does not have to be in this
     * node's own catalog.
     */
    void deregister(Instance.Key key);

    /**
     * Returns the instance with the given key that this node registers on behalf of another
     * process. The result is empty if there is none, or if another node has since changed or
     * deregistered it.
     */
    Optional<Instance> get(Instance.Key key);

    /**
     * Announces the state of this node's connection (link) to another {@link Site}, replacing the
     * previous state.
     *
     * <p>Catalogs list the instances of a site only while some node announces a link to it. To
     * import a site, first announce the link, then pass all of the site's instances to {@link
     * #register}. Only then announce the link with the state {@code LINKED}.
     *
     * @throws IllegalArgumentException if this node would have more than 64 links, or its metadata
     *     would become too large
     * @throws IllegalStateException if this node has left or is closed
     */
    void announce(SiteLink link);

    /**
     * Announces a problem of this node to all members, replacing the previous problem of the same
     * kind. An unchanged problem is not sent again. It has no effect after the node has left.
     *
     * @param detail as in {@link NodeProblem}, or empty if there is no such problem now. Each
     *     change is gossiped, so it should not contain numbers that change all the time
     * @throws IllegalArgumentException if nodes do not {@linkplain ProblemKind#isAnnounced
     *     announce} this kind
     */
    void announce(ProblemKind kind, Optional<String> detail);

    /**
     * Returns all instances that this node registers on behalf of other processes, sorted by
     * service, site and id.
     */
    List<Instance> all();
}
