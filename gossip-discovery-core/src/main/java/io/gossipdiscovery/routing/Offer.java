package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * The increasingly wide lists of instances that a {@link Caller} offers to the application's own
 * routing rules, such as a filter by API version. The rules get the next list only if they select
 * no usable instance from the previous one. A rule that merely prefers some instances therefore
 * never picks an ejected one, while a strict rule still sees every instance that could satisfy it.
 *
 * @since 0.1.0
 */
@UnstableApi
public enum Offer {
    /**
     * The best instances to which the caller can connect: those of the highest priority,
     * supplemented with standby instances if there are too few. This list suits a load balancer
     * that is unaware of priorities.
     */
    PREFERRED,
    /**
     * The instances of all priorities, except those that are ejected because the caller cannot
     * connect to them.
     */
    CONNECTABLE,
    /** The instances of all priorities, including those to which the caller cannot connect. */
    ALL
}
