package io.gossipdiscovery.internal.swim.runtime;

/** Whether a member has replied to the pings of its latest probe. */
public enum PingReply {
    RECEIVED,
    PENDING,
    /** A reply should have arrived by now, or the member is suspect or dead. */
    OVERDUE
}
