package io.gossipdiscovery.model;

/**
 * The status of a member. If two reports about the same process have the same incarnation, the
 * later status in this list wins (SWIM §4.2).
 */
public enum MemberStatus {
    /** The member answers probes, as far as this node knows. */
    ALIVE,
    /** The member failed a probe. It is declared dead unless it refutes the suspicion in time. */
    SUSPECT,
    /** Declared dead by this node or another one. */
    DEAD,
    /** The member left the cluster gracefully. */
    LEFT;

    /** Returns whether the member still belongs to the cluster. */
    public boolean isLive() {
        return this == ALIVE || this == SUSPECT;
    }
}
