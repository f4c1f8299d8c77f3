package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * What the node that holds a {@link HeldInstance} knows about its process. If several nodes hold
 * the same instance, the most favorable state applies.
 *
 * @since 0.1.0
 */
@UnstableApi
public enum Holding {
    /**
     * The process runs on the same machine as the node, so the instance is suspect while the node
     * is suspect or gone.
     */
    BESIDE,
    /**
     * The process may run on any machine, so the state of the node says nothing about the instance.
     */
    ELSEWHERE,

    /**
     * The process has missed heartbeats, but its lease has not expired yet. It still gets calls.
     */
    OVERDUE,

    /** The lease of the process has expired, so the instance is only called as a last resort. */
    EXPIRED,

    /**
     * The node cannot connect to the port of the process, so the instance is only called as a last
     * resort.
     */
    UNREACHABLE
}
