package io.gossipdiscovery.routing;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * Selects which instances a {@link Caller} passes to the application's own routing rules, such as a
 * filter by API version.
 *
 * <p>The constants are tried in order, from the narrowest list of instances to the widest. The
 * rules get the next list only if they select no usable instance from the previous one. A rule that
 * merely prefers some instances, such as those in its own zone, therefore does not pick one to
 * which the caller cannot connect. A rule that requires certain instances still gets to see all of
 * them.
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
     * The healthy, standby and last-resort instances, except those that are ejected because the
     * caller cannot connect to them.
     */
    CONNECTABLE,
    /** The instances of all priorities, including those to which the caller cannot connect. */
    ALL
}
