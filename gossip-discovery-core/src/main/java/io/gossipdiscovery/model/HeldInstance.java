package io.gossipdiscovery.model;

import io.gossipdiscovery.internal.common.Limits;

import java.util.Comparator;

/**
 * An instance that a node announces for another process, which is no node itself. Immutable.
 *
 * @param claim decides between the copies of several nodes: the higher one wins. It grows with each
 *     change of the instance
 * @param isWithdrawn whether the node says that the instance has ended. This hides the copies with
 *     a lower claim
 */
public record HeldInstance(Instance instance, Holding holding, long claim, boolean isWithdrawn) {
    /** The order of held instances in {@link NodeMetadata#held}: by service, then by id. */
    public static final Comparator<Instance.Key> ORDER =
            Comparator.comparing(Instance.Key::service).thenComparing(Instance.Key::id);

    /** Returns whether this is no instance of a service, but the record of a {@link SiteLink}. */
    public boolean isLink() {
        return instance.service().equalsIgnoreCase(Limits.LINK_SERVICE);
    }

    /** Returns the service and id of the instance. */
    public Instance.Key key() {
        return instance.key();
    }
}
