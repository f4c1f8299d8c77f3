package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;
import java.util.Comparator;
import java.util.Objects;

/**
 * An instance that a node registers for another process, which does not run a node itself.
 * Immutable.
 *
 * @param version a version number that resolves conflicts if several nodes register the instance:
 *     the higher one wins. It grows with each change of the instance
 * @param isDeregistered whether this is a tombstone, which says that the instance is gone. It
 *     overrides any registration of the instance with a lower version
 * @since 0.1.0
 */
@UnstableApi
public record ExternalInstance(Instance instance, ExternalState state, long version, boolean isDeregistered) {
    /**
     * Orders instance keys by service, site and id. {@link NodeMetadata#externalInstances} is
     * sorted in this order.
     */
    public static final Comparator<Instance.Key> ORDER = Comparator.comparing(Instance.Key::service)
            .thenComparing(key -> key.site().orElse(""))
            .thenComparing(Instance.Key::id);

    /**
     * The maximum value of the version number {@link #version}. It is never reached in normal
     * operation.
     */
    public static final long MAX_VERSION = 1L << 62;

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if the version is negative or above {@link #MAX_VERSION}
     */
    public ExternalInstance {
        Objects.requireNonNull(instance, "instance");
        Objects.requireNonNull(state, "state");
        if (version < 0 || version > MAX_VERSION) {
            throw new IllegalArgumentException("version must be 0 to " + MAX_VERSION + ", but is " + version);
        }
    }

    /** Returns the key of the instance. */
    public Instance.Key key() {
        return instance.key();
    }
}
