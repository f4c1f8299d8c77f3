package io.gossipdiscovery.model;

import io.gossipdiscovery.annotation.UnstableApi;

/**
 * The status of a member. If two rumors about a member have the same incarnation (version number),
 * the status declared later in this enum wins (SWIM §4.2).
 *
 * @since 0.1.0
 */
@UnstableApi
public enum MemberStatus {
    /** The member answers probes, as far as this node knows. */
    ALIVE,
    /** The member failed a probe. It is declared dead unless it refutes the suspicion in time. */
    SUSPECT,
    /** Declared dead by this node or another one. */
    DEAD,
    /** The member left the cluster gracefully. */
    LEFT;

    /** Returns whether the status is {@code ALIVE} or {@code SUSPECT}. */
    public boolean isLive() {
        return this == ALIVE || this == SUSPECT;
    }
}
