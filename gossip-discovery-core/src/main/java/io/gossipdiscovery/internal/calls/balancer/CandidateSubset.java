package io.gossipdiscovery.internal.calls.balancer;

/**
 * Selects which instances a {@link Balancer} passes to the application's own routing rules, such as
 * a filter by API version.
 *
 * <p>The rules are first applied to the {@link #PREFERRED} instances. If that yields no usable
 * instance, they are applied to the {@link #CONNECTABLE} instances, and finally to {@link #ALL}. As
 * a result, a preference for the local zone does not select an unreachable instance while another
 * zone has a healthy one. A filter that requires a certain version can still find it among all
 * instances.
 */
public enum CandidateSubset {
    /**
     * The highest-priority instances to which the caller can connect. If no local one is left, the
     * first standby instances take their place. This list suits a load balancer that treats all
     * instances equally.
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
