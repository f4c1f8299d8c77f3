package io.gossipdiscovery.calls.internal.balancer;

/** Selects which of its instances a {@link PriorityBalancer} lists. */
public enum CandidateSubset {
    /**
     * The highest-priority instances to which the caller can connect. If none is left, the next priority takes their
     * place. This list suits a load balancer that treats all instances equally.
     */
    PREFERRED,
    /** The instances of all priorities, including those to which the caller cannot connect. */
    ALL
}
