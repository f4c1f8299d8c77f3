package io.gossipdiscovery.internal.calls.balancer;

/** Selects which of its instances a {@link Balancer} lists. */
public enum CandidateSubset {
    /**
     * The highest-priority instances to which the caller can connect. If no local one is left, the
     * first standby instances take their place. This list suits a load balancer that treats all
     * instances equally.
     */
    PREFERRED,
    /** The instances of all priorities, including those to which the caller cannot connect. */
    ALL
}
