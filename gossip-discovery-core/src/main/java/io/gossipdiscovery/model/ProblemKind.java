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
     * Gossip cannot confirm any instance of a service, so calls go to those that were known last.
     */
    LAST_RESORT,

    /** Another site is not linked, cannot be called, or lacks a service that this site imports. */
    SITE_IMPAIRED,

    /** TCP between two nodes carries no data, although they reach each other by UDP. */
    TCP_BLOCKED,

    /**
     * A bridge is in self-preservation: it keeps instances that seem to have failed, because the
     * fault may lie in its own network.
     */
    BRIDGE_SELF_PRESERVATION,

    /** A bridge has no room for further instances. */
    BRIDGE_FULL,

    /** Other machines can use a bridge without a token. */
    BRIDGE_OPEN;

    /**
     * Returns whether a node finds this kind of problem in itself, and announces it to the others
     * as a {@link NodeProblem}. Each node works out the other kinds from its catalog and its calls.
     */
    public boolean isAnnounced() {
        return compareTo(TCP_BLOCKED) >= 0;
    }
}
