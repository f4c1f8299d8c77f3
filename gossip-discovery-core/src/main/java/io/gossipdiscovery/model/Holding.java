package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * What the node that holds a {@link HeldInstance} knows about its process. If several nodes hold
 * the same instance, the one with the best news counts.
 *
 * @since 0.1.0
 */
@UnstableApi
public enum Holding {
    /** On the machine of the node. Callers avoid the instance while the node is suspect or gone. */
    BESIDE,
    /** On any machine. The state of the node says nothing about the instance. */
    ELSEWHERE,

    /** On any machine, and it has missed heartbeats. It gets calls as before. */
    OVERDUE,

    /** On any machine, and its lease has expired. It is a last resort. */
    EXPIRED,

    /** On any machine, and the node cannot connect to its port. It is a last resort. */
    UNREACHABLE
}
