package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * The kinds of problems that a node reports, ordered by decreasing severity. Later versions may add
 * kinds.
 *
 * @since 0.1.0
 */
@UnstableApi
public enum ProblemKind {
    /** Most of this application's calls to a service have failed for about 30 seconds. */
    CALLS_FAIL,

    /**
     * Gossip has known instances of a service, but has no usable one now, so this application's
     * calls go to its fallback address.
     */
    FALLBACK,

    /**
     * No instance of a service is confirmed to be running, so calls go to the last known instances.
     */
    LAST_RESORT,

    /**
     * Another site (a linked cluster) is disconnected, cannot be called, or does not provide a
     * service that this site is configured to import from it.
     */
    SITE_IMPAIRED,

    /** Two nodes cannot exchange packets by UDP, although they reach each other by TCP. */
    UDP_BLOCKED,

    /** TCP between two nodes carries no data, although they reach each other by UDP. */
    TCP_BLOCKED,

    /**
     * A bridge (a node that serves the Eureka API) is in self-preservation mode: no lease expires,
     * because so many heartbeats are missing that the network may be at fault.
     */
    BRIDGE_SELF_PRESERVATION,

    /**
     * A bridge (a node that serves the Eureka API) has reached its capacity and rejects further
     * registrations.
     */
    BRIDGE_FULL,

    /**
     * A bridge (a node that serves registry APIs such as Eureka's) accepts requests from other
     * machines without an access token.
     */
    BRIDGE_OPEN;

    /**
     * Returns whether problems of this kind are detected by the affected node itself, which
     * announces them to the cluster as a {@link NodeProblem}. The other kinds are not announced,
     * because each node derives them from its own catalog and the results of its calls.
     */
    public boolean isAnnounced() {
        return compareTo(UDP_BLOCKED) >= 0;
    }
}
