package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;

import java.util.Comparator;
import java.util.Objects;

/**
 * An instance that a node announces for another process, which does not run a node itself.
 * Immutable.
 *
 * @param claim a version number that resolves conflicts if several nodes announce the instance: the
 *     higher one wins. It grows with each change of the instance
 * @param isWithdrawn whether this is a tombstone, which says that the instance is gone. It
 *     overrides any announcement of the instance with a lower claim
 * @since 0.1.0
 */
@UnstableApi
public record HeldInstance(Instance instance, Holding holding, long claim, boolean isWithdrawn) {
    /**
     * Orders instance keys by service, site and id. {@link NodeMetadata#held} is sorted in this
     * order.
     */
    public static final Comparator<Instance.Key> ORDER =
            Comparator.comparing(Instance.Key::service)
                    .thenComparing(key -> key.site().orElse(""))
                    .thenComparing(Instance.Key::id);

    /**
     * The maximum value of the version number {@link #claim}. It is never reached in normal
     * operation.
     */
    public static final long MAX_CLAIM = 1L << 62;

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if the version number {@code claim} is negative or above
     *     {@link #MAX_CLAIM}
     */
    public HeldInstance {
        Objects.requireNonNull(instance, "instance");
        Objects.requireNonNull(holding, "holding");
        if (claim < 0 || claim > MAX_CLAIM) {
            throw new IllegalArgumentException(
                    "claim must be 0 to " + MAX_CLAIM + ", but is " + claim);
        }
    }

    /** Returns the key of the instance. */
    public Instance.Key key() {
        return instance.key();
    }
}
