package io.gossipdiscovery.internal.swim.failuredetector;

import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.ReplyPath;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.TcpAnswer;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The state of one running probe. */
final class Probe {
    final TrackedMember member;

    /**
     * The member's id when the probe began. A restart changes the id, so comparing this with the
     * current id shows whether the member restarted during the probe.
     */
    final NodeId target;

    final long sequence;
    final long startNanos;

    /** Members that were asked to ping the target and have not answered this node. */
    final Set<TrackedMember> silentHelpers = new LinkedHashSet<>();

    /** Members that pinged the target on this node's behalf and got no reply. */
    final Set<NodeId> nacks = new LinkedHashSet<>();

    int attempts;

    /** Whether only an unanswered call has caused this probe, so that its target is no random sample of the members. */
    boolean isOnDemand;

    /** Fires when the current ping attempt times out. The probe then tries again or fails. */
    final Timer timer = new Timer();

    /** When the last ping by TCP was sent. */
    long tcpSentNanos = Timers.NEVER;

    /** What happened to the last TCP connection, or null if there was none. */
    @Nullable
    TcpAnswer tcp;

    /**
     * If the target refuses a TCP connection, it may still be alive, so the probe waits for a UDP
     * reply. This timer fires when that wait is over.
     */
    final Timer refusalTimer = new Timer();

    Probe(TrackedMember member, long sequence, long startNanos) {
        this.member = member;
        this.target = member.id();
        this.sequence = sequence;
        this.startNanos = startNanos;
    }

    /**
     * Returns whether the target is known to be real, rather than made up by a faulty peer. That is
     * the case if it has ever replied, or if it accepted or refused this probe's TCP connection.
     */
    boolean targetExists() {
        return member.contact().hasAnswered || tcp == TcpAnswer.ACCEPTED || tcp == TcpAnswer.REFUSED;
    }

    /**
     * Returns whether the members that were asked to ping the target also got no reply from it. If
     * so, the fault is probably the target's and not this node's.
     */
    boolean isConfirmedByHelpers() {
        return !nacks.isEmpty() && silentHelpers.stream().noneMatch(h -> h.status() == MemberStatus.ALIVE);
    }

    /**
     * Describes how this probe ended.
     *
     * @param reply the packet that answered the probe, or null if none arrived
     * @param evidence how the probe failed, if there was no reply
     */
    ProbeResult result(@Nullable Packet reply, long nowNanos) {
        List<NodeId> silent = silentHelpers.stream().map(TrackedMember::id).toList();
        return new ProbeResult(
                target,
                reply == null ? null : replyPath(reply),
                attempts,
                List.copyOf(nacks),
                silent,
                tcp,
                nowNanos - startNanos);
    }

    private ReplyPath replyPath(Packet reply) {
        if (!reply.sender().equals(target)) {
            return ReplyPath.HELPER;
        }
        return reply.transport() == TransportKind.UDP ? ReplyPath.UDP : ReplyPath.TCP;
    }
}
