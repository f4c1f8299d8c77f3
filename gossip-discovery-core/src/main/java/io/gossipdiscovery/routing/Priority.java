package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * The order in which the instances of a service get calls.
 *
 * @since 0.1.0
 */
@UnstableApi
public enum Priority {
    /** The instance has no known problem. */
    HEALTHY,
    /**
     * The instance gets calls if there is no healthy one, or if the healthy ones fail. This applies
     * to a fallback that takes the place of last resorts and, during a migration from a registry such as Eureka, to
     * instances that the registry does not list yet.
     */
    STANDBY,
    /**
     * The instance may not work, for example because it is suspect or draining. It gets calls only
     * if all others are missing or fail.
     */
    LAST_RESORT
}
