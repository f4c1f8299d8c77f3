package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.Holding;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.SiteLink;

import java.util.Objects;
import java.util.Optional;

/**
 * An instance in the catalog, and the state of its node. Immutable.
 *
 * <p>Normally, {@code status} and {@code isFlapping} describe the node. There are two exceptions:
 *
 * <ul>
 *   <li>The node {@linkplain HeldInstances announces the instance on behalf of another process},
 *       such as a Eureka client, rather than one that runs {@linkplain Holding#BESIDE beside it on
 *       the same machine}. The status is then SUSPECT if the node has lost contact with that
 *       process, or if the node has been gone for some time.
 *   <li>The instance runs in another {@link Site}. The status is then SUSPECT if that site is not
 *       connected, or if {@linkplain #isOrphan no node announces the instance any more}.
 * </ul>
 *
 * @param node the node that runs the instance, or announces it on behalf of another process
 * @param status SUSPECT if that node is {@linkplain Member#isUnresponsive unresponsive}, DEAD if it
 *     is {@linkplain Catalog#dead dead}, otherwise ALIVE
 * @param isFlapping whether that node has failed and come back several times
 * @param instance the instance as that node has announced it
 * @param hold the details of an instance that is announced on behalf of another process, or empty
 *     if the node runs the instance itself
 * @since 0.1.0
 */
public record CatalogEntry(
        NodeId node,
        MemberStatus status,
        boolean isFlapping,
        Instance instance,
        @UnstableApi Optional<Hold> hold) {

    /**
     * The details of an instance that a node {@linkplain HeldInstances announces on behalf of
     * another process}, as a bridge does for a Eureka client.
     *
     * @param holding what the announcing node knows about the process
     * @param claim a version number that increases with each change of the instance. It stays the
     *     same if another node takes over announcing the instance
     * @param isOrphan whether no node announces the instance any more, because the node that did so
     *     has died, left, restarted or lost contact with the process
     */
    @UnstableApi
    public record Hold(Holding holding, long claim, boolean isOrphan) {
        /**
         * Validates the components.
         *
         * @throws IllegalArgumentException if the version number {@code claim} is negative
         */
        public Hold {
            Objects.requireNonNull(holding, "holding");
            if (claim < 0) {
                throw new IllegalArgumentException("claim is negative: " + claim);
            }
        }
    }

    /** Checks that no value is null. */
    @UnstableApi
    public CatalogEntry {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(status, "status");
        Objects.requireNonNull(instance, "instance");
        Objects.requireNonNull(hold, "hold");
    }

    /** Creates the entry for an instance that its node runs itself. */
    @UnstableApi
    public CatalogEntry(NodeId node, MemberStatus status, boolean isFlapping, Instance instance) {
        this(node, status, isFlapping, instance, Optional.empty());
    }

    /**
     * Returns whether the node {@linkplain HeldInstances announces the instance on behalf of
     * another process} instead of running it.
     */
    @UnstableApi
    public boolean isHeld() {
        return hold.isPresent();
    }

    /**
     * Returns whether the instance was {@linkplain HeldInstances announced on behalf of another
     * process}, and no live node announces it any more. The process may still be running.
     */
    @UnstableApi
    public boolean isOrphan() {
        return hold.isPresent() && hold.get().isOrphan();
    }

    /** Returns the other {@link Site} in which the instance runs; empty if it runs in this one. */
    @UnstableApi
    public Optional<String> site() {
        return instance.site();
    }

    /**
     * Returns the number of instances that this entry stands for. This is 1, unless the entry is
     * another site's ingress proxy, which forwards calls to several instances.
     */
    @UnstableApi
    public int instanceCount() {
        return instance.remote().map(it -> Math.max(1, it.instancesBehind())).orElse(1);
    }

    /**
     * Returns the {@linkplain Instance.Remote#weight weight} of the instance's {@link Site}, as a
     * percentage. For example, at 30, the site accepts only 30 % of the calls that would normally
     * fail over to it. The weight is 100 for an instance of the local site.
     */
    @UnstableApi
    public int siteWeight() {
        return instance.remote().map(Instance.Remote::weight).orElse(SiteLink.FULL_WEIGHT);
    }

    /** Returns whether the instance's status is {@code UP}. */
    public boolean isUp() {
        return instance.status() == InstanceStatus.UP;
    }

    /** Returns whether the instance is about to stop, but still accepts calls. */
    public boolean isDraining() {
        return instance.status() == InstanceStatus.DRAINING;
    }
}
