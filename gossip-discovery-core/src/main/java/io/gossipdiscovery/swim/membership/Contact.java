package io.gossipdiscovery.swim.membership;

import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.swim.runtime.Timers;

/**
 * What this node learned from its own contact with one process of a member. A restart clears it.
 * Written by the failure detector and by the code that sends and receives packets.
 */
public final class Contact {
    /** Whether the member has answered a probe. If so, large replies to its address are safe. */
    public boolean hasAnswered;

    /** The member has accepted a TCP connection. If false, refused connections are ignored. */
    public boolean hasAcceptedTcp;

    /** When the member last answered a probe, or {@link Timers#NEVER}. */
    public long answeredNanos = Timers.NEVER;

    /** When the member last refused TCP. Reset to {@link Timers#NEVER} when a probe succeeds. */
    public long refusedNanos = Timers.NEVER;

    /** When a probe last failed, or {@link Timers#NEVER} if the member has replied since. */
    public long probeFailedNanos = Timers.NEVER;

    /** When this node last told the member that the member is not considered ALIVE. */
    public long correctedNanos = Timers.NEVER;

    private final Traffic udp = new Traffic();
    private final Traffic tcp = new Traffic();

    /** Packet timestamps for one transport, reported to read-only clients. */
    public static final class Traffic {
        /** When this node sent a ping that was not answered, or {@link Timers#NEVER}. */
        public long unansweredNanos = Timers.NEVER;

        /** When a packet of the member last arrived. */
        public long receivedNanos = Timers.NEVER;
    }

    public Traffic traffic(TransportKind transport) {
        return transport == TransportKind.UDP ? udp : tcp;
    }
}
