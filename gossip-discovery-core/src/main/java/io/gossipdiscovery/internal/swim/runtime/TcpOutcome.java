package io.gossipdiscovery.internal.swim.runtime;

/** What happened to a TCP connection that this node opened to another node. */
public enum TcpOutcome {
    /** The connection was accepted and the packet was written. So the other machine is running. */
    ACCEPTED,
    /** The connection was refused: the other process has ended, or a firewall rejects it. */
    REFUSED,
    /** A lifeline, an idle connection that reveals a crash, broke or could not be opened. */
    LIFELINE_BROKEN
}
