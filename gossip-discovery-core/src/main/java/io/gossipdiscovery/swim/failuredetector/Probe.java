package io.gossipdiscovery.swim.failuredetector;

import io.gossipdiscovery.model.Explanation.ReplyPath;
import io.gossipdiscovery.model.Explanation.TcpAnswer;
import io.gossipdiscovery.model.FailureEvidence;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.swim.membership.MemberState;
import io.gossipdiscovery.swim.message.Packet;
import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.swim.runtime.ProbeReport;
import io.gossipdiscovery.swim.runtime.Timers;
import io.gossipdiscovery.swim.runtime.Timers.Timer;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The state of one running probe. */
final class Probe {
    final MemberState member;

    /** The member's id when the probe began. A restart gives the member a different id. */
    final NodeId target;

    final long sequence;
    final long startNanos;

    /** Members that were asked to ping the target and have not answered this node. */
    final Set<MemberState> silentHelpers = new LinkedHashSet<>();

    /** Members that pinged the target on this node's behalf and reported no reply. */
    final Set<NodeId> nacks = new LinkedHashSet<>();

    int attempts;

    /** Ends the current attempt. */
    final Timer timer = new Timer();

    /** When the last ping by TCP was sent. */
    long tcpSentNanos = Timers.NEVER;

    /** What happened to the last TCP connection, or null if there was none. */
    @Nullable TcpAnswer tcp;

    /** Ends the wait for a UDP reply after a refused connection. */
    final Timer refusalTimer = new Timer();

    Probe(MemberState member, long sequence, long startNanos) {
        this.member = member;
        this.target = member.id();
        this.sequence = sequence;
        this.startNanos = startNanos;
    }

    /** Whether the target has ever answered, or accepted or refused this probe's connection. */
    boolean targetExists() {
        return member.contact().hasAnswered
                || tcp == TcpAnswer.ACCEPTED
                || tcp == TcpAnswer.REFUSED;
    }

    /** Whether indirect probes failed too: at least one nack, and none due from ALIVE members. */
    boolean isConfirmed() {
        return !nacks.isEmpty()
                && silentHelpers.stream().noneMatch(h -> h.status() == MemberStatus.ALIVE);
    }

    /** Describes the result: the reply, or the evidence if there was none. */
    ProbeReport report(@Nullable Packet reply, @Nullable FailureEvidence evidence, long nowNanos) {
        return new ProbeReport(
                target,
                reply == null ? null : replyPath(reply),
                evidence,
                attempts,
                List.copyOf(nacks),
                silentHelpers.stream().map(MemberState::id).toList(),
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
