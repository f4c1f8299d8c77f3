package io.gossipdiscovery.internal.swim.failuredetector;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.TcpFault;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Detects when TCP connections to a member can be opened but lose their data, for example because
 * of a faulty proxy or a wrong MTU. Large events and metadata then never arrive. Regular probes
 * miss this fault, because they use UDP.
 *
 * <p>Each check sends a large ping by TCP and a normal ping by UDP. If several checks in a row get
 * only the UDP reply, this node reports the fault. It keeps checking until the member answers by
 * TCP, dies or leaves.
 *
 * <p>Checks start only after this node has sent a large TCP packet, or after a TCP ping has gone
 * unanswered. They therefore cause no traffic on a healthy, idle node.
 */
final class TcpCheck {

    /** The time between two checks, which is also the time that a member has to answer. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** After this many consecutive failed checks, this node reports a {@link TcpFault}. */
    private static final int FAILURES = 3;

    private final SwimContext context;
    private final Membership membership;
    private final PacketSender sender;

    /** The members whose latest TCP ping may still be unanswered. */
    private final Set<TrackedMember> pinged = new LinkedHashSet<>();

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
        pingSent(member);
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
            report(locateFault(member));
        }
    }

    /**
     * Finds out which node receives no data. Either the ping or its reply was lost. If neither the
     * member nor another machine has reached this node by TCP yet, it was probably the reply. Other
     * nodes on this machine prove nothing, because they bypass its firewall.
     */
    private TcpFault locateFault(TrackedMember member) {
        TrackedMember self = membership.members().self();
        String host = self.address().host();
        boolean isReached =
                membership.members().live().stream()
                        .filter(it -> it == member || !it.address().host().equals(host))
                        .map(it -> it.contact().traffic(TransportKind.TCP))
                        .anyMatch(it -> it.receivedNanos != Timers.NEVER);
        return isReached
                ? new TcpFault(self.id(), member.id())
                : new TcpFault(member.id(), self.id());
    }

    /** Records a TCP ping, so that the member is checked if it does not answer. */
    void pingSent(TrackedMember member) {
        member.contact().traffic(TransportKind.TCP).unansweredNanos = context.now();
        pinged.removeIf(it -> membership.members().get(it.address()) != it || !isUnanswered(it, 0));
        pinged.add(member);
    }

    private boolean isUnanswered(TrackedMember member, long forNanos) {
        long sentNanos = member.contact().traffic(TransportKind.TCP).unansweredNanos;
        return sentNanos != Timers.NEVER && context.now() - sentNanos >= forNanos;
    }

    private @Nullable TrackedMember nextTarget() {
        Address recipient = sender.takeLargeTcpRecipient();
        for (TrackedMember member : pinged) {
            if (isUnanswered(member, INTERVAL_NANOS) && aliveAt(member.address()) == member) {
                return member;
            }
        }
        return recipient == null ? null : aliveAt(recipient);
    }

    private @Nullable TrackedMember aliveAt(Address address) {
        TrackedMember member = membership.members().get(address);
        return member != null && member.status() == MemberStatus.ALIVE ? member : null;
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
            report(null);
        }
        target = null;
        failures = 0;
    }

    private void report(@Nullable TcpFault fault) {
        context.listeners().notify(l -> l.tcpFaultChanged(fault));
    }
}
