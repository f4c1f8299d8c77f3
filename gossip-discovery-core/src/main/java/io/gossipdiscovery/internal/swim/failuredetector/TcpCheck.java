package io.gossipdiscovery.internal.swim.failuredetector;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.ProblemKind;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds out whether TCP to a member carries data. Behind a faulty proxy or with a wrong MTU,
 * connections open but their data is lost. Probes do not notice that, because they use UDP, while
 * large events and metadata never arrive.
 *
 * <p>A check is a ping by TCP that is larger than one segment, together with a ping by UDP. If only
 * the UDP ping is answered several times in a row, this node announces the problem, and keeps
 * checking that member until it answers by TCP, dies or leaves.
 *
 * <p>There is a check only if this node has sent a large packet by TCP, or if a ping by TCP is
 * unanswered, such as the one that opens a connection of {@link Lifelines}. So a healthy node that
 * is idle sends nothing.
 */
final class TcpCheck {

    /** The time between two checks, which is also the time that a member has to answer. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * After this many consecutive failed checks, this node reports {@link ProblemKind#TCP_BLOCKED}
     * to the cluster.
     */
    private static final int FAILURES = 3;

    private final SwimContext context;
    private final Membership membership;
    private final PacketSender sender;

    /** The member that is being checked, or null. */
    private @Nullable NodeId target;

    private long sequence;
    private int failures;

    /** When {@link #advance} last started a check or looked for a member to check. */
    private long startedNanos = Timers.NEVER;

    TcpCheck(SwimContext context, Membership membership, PacketSender sender) {
        this.context = context;
        this.membership = membership;
        this.sender = sender;
    }

    /**
     * Evaluates the previous check and starts the next one if it is due. Called once per probe
     * interval.
     */
    void advance() {
        if (context.now() - startedNanos < INTERVAL_NANOS) {
            return;
        }
        TrackedMember member = target == null ? null : membership.members().getLive(target);
        if (member != null) {
            countFailure(member);
        }
        startedNanos = context.now();
        if (member == null) {
            end();
            member = nextTarget();
            if (member == null) {
                return;
            }
            target = member.id();
            sequence = context.random().nextLong();
        }
        member.contact().traffic(TransportKind.TCP).unansweredNanos = context.now();
        sender.sendLargePing(member.id(), sequence);
        sender.pingWithoutProbe(member, false);
    }

    /**
     * Counts a failed TCP check, unless the UDP ping was unanswered too. In that case the member is
     * frozen or cut off, which says nothing about TCP.
     */
    private void countFailure(TrackedMember member) {
        if (member.contact().traffic(TransportKind.UDP).receivedNanos >= startedNanos
                && ++failures == FAILURES) {
            announce(
                    Optional.of(
                            "Large events and metadata do not reach "
                                    + member.address()
                                    + ". Check the firewalls, the proxies and the MTU between the two nodes."));
        }
    }

    private @Nullable TrackedMember nextTarget() {

        Address recipient = sender.takeLargeTcpRecipient();
        for (TrackedMember member : membership.members().live()) {
            long unansweredNanos = member.contact().traffic(TransportKind.TCP).unansweredNanos;
            boolean isUnanswered =
                    unansweredNanos != Timers.NEVER
                            && context.now() - unansweredNanos >= INTERVAL_NANOS;
            if (member.status() == MemberStatus.ALIVE
                    && (isUnanswered || member.address().equals(recipient))) {
                return member;
            }
        }
        return null;
    }

    /**
     * Handles a reply that arrived by TCP. A late reply to an earlier check also counts as a
     * success.
     */
    void handleAck(long ackSequence) {
        if (target != null && ackSequence == sequence) {
            end();
        }
    }

    private void end() {
        if (failures >= FAILURES) {
            announce(Optional.empty());
        }
        target = null;
        failures = 0;
    }

    private void announce(Optional<String> detail) {
        membership.localMember().setProblem(ProblemKind.TCP_BLOCKED, detail);
    }
}
