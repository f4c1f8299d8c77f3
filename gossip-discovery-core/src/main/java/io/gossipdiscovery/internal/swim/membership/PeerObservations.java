package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.MemberTraffic;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What this node has observed itself when exchanging packets with a member, such as the time of the
 * last reply. It is discarded when that member restarts.
 */
public final class PeerObservations {
    /** The value of {@link #roundTripNanos} until a round trip has been measured. */
    public static final long NOT_MEASURED = Long.MAX_VALUE;

    /** How long the latest reply to a ping by UDP took. */
    public long roundTripNanos = NOT_MEASURED;

    /** Whether the member has answered a probe, which shows that its address is not spoofed. */
    public boolean hasAnswered;

    /**
     * Whether TCP connections to the member are known to work. If not, a refused connection may be
     * caused by a firewall, and is not treated as a sign of a crash.
     */
    public boolean hasAcceptedTcp;

    /** When the member last answered a probe, or {@link Timers#NEVER}. */
    public long answeredNanos = Timers.NEVER;

    /** When the member last refused TCP. Reset to {@link Timers#NEVER} when a probe succeeds. */
    public long refusedNanos = Timers.NEVER;

    /** When a probe last failed, or {@link Timers#NEVER} if the member has replied since. */
    public long probeFailedNanos = Timers.NEVER;

    /**
     * When this node last told the member that it is considered SUSPECT, DEAD or LEFT, so that the
     * member can refute that. Used to limit how often an extra packet is sent for this purpose.
     */
    public long statusSentNanos = Timers.NEVER;

    private final Traffic udp = new Traffic();
    private final Traffic tcp = new Traffic();

    /**
     * Records when a packet last arrived from the member and when a ping to it went unanswered, for
     * either UDP or TCP. Diagnostic clients read these times to find connection problems.
     */
    public static final class Traffic {
        /** When the latest unanswered ping was sent, or {@link Timers#NEVER} if there is none. */
        public long unansweredNanos = Timers.NEVER;

        /** When a packet of the member last arrived. */
        public long receivedNanos = Timers.NEVER;

        MemberTraffic.Ages ages(long nowNanos) {
            return new MemberTraffic.Ages(age(unansweredNanos, nowNanos), age(receivedNanos, nowNanos));
        }

        private static @Nullable Duration age(long nanos, long nowNanos) {
            return nanos == Timers.NEVER ? null : Duration.ofNanos(nowNanos - nanos);
        }
    }

    public Traffic traffic(TransportKind transport) {
        return transport == TransportKind.UDP ? udp : tcp;
    }
}
