package io.gossipdiscovery.catalog;

import io.gossipdiscovery.annotation.UnstableApi;
import io.gossipdiscovery.model.ExternalState;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.SiteLink;
import java.util.Objects;
import java.util.Optional;

/**
 * An instance in the catalog, and what this node knows about it. Immutable.
 *
 * @param node the node that runs the instance or {@linkplain ExternalInstances registers} it for
 *     another process, or that did so last
 * @param instance the instance as that node has registered it
 * @param state what this node concludes from the registration, the state of that node, and its own
 *     checks of the port
 * @param isRegistered whether a live member has registered the instance. If none does, it stays in
 *     the catalog until it is known to have ended
 * @param isAnswering whether a recent check of the port suggests that the instance is running. Only
 *     instances that nobody confirms are checked
 * @param external the details of an external instance, or empty if the node runs the instance
 *     itself
 * @since 0.1.0
 */
@UnstableApi
public record CatalogEntry(
        NodeId node,
        Instance instance,
        InstanceState state,
        boolean isRegistered,
        boolean isAnswering,
        Optional<External> external) {

    /**
     * The details of an instance that a node {@linkplain ExternalInstances registers on behalf of
     * another process}, as an agent does for a database.
     *
     * @param state what the registering node knows about the process
     * @param version a version number that increases with each change of the instance. It stays the
     *     same if another node takes the instance over
     */
    @UnstableApi
    public record External(ExternalState state, long version) {
        /**
         * Validates the components.
         *
         * @throws IllegalArgumentException if the version is negative
         */
        public External {
            Objects.requireNonNull(state, "state");
            if (version < 0) {
                throw new IllegalArgumentException("version is negative: " + version);
            }
        }
    }

    /** Checks that no value is null. */
    public CatalogEntry {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(instance, "instance");
        Objects.requireNonNull(external, "external");
    }

    /**
     * Returns whether the node {@linkplain ExternalInstances registers the instance on behalf of
     * another process} instead of running it.
     */
    public boolean isExternal() {
        return external.isPresent();
    }

    /** Returns the other {@link Site} in which the instance runs; empty if it runs in this one. */
    public Optional<String> site() {
        return instance.site();
    }

    /**
     * Returns the number of instances that this entry stands for. This is 1, unless the entry is
     * another site's ingress proxy, which forwards calls to several instances.
     */
    public int instanceCount() {
        return instance.remote().map(it -> Math.max(1, it.instancesBehind())).orElse(1);
    }

    /**
     * Returns the {@linkplain Instance.Remote#weight weight} of the instance's {@link Site}, as a
     * percentage. For example, at 30, the site accepts only 30 % of the calls that would normally
     * fail over to it. The weight is 100 for an instance of the local site.
     */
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
