package io.gossipdiscovery.internal.swim.message;

/** Why a node considers a member suspect. */
public enum FailureEvidence {
    /** The member did not reply to a probe, and the cause is unknown. */
    NO_REPLY,
    /** The member accepts TCP connections but does not reply. Most likely it is paused. */
    FROZEN,
    /** The member's machine refuses TCP connections: the process has ended. */
    CONNECTION_REFUSED
}
