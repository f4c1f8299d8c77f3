package io.gossipdiscovery.internal.swim.failuredetector;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.runtime.TransportFault;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects that only one of UDP and TCP works between this node and a member. Probes succeed in both
 * cases, so they report neither. If TCP loses its data, for example because of a faulty proxy or a
 * wrong MTU, large events and metadata never arrive. If a firewall drops UDP, changes spread
 * slowly, and events do not arrive.
 *
 * <p>Each check sends a large ping by TCP and normal pings by UDP. If several checks in a row get
 * replies by only one of them, this node reports the fault. It keeps checking until the member
 * answers by the other one, dies or leaves.
 *
 * <p>Checks start only after this node has sent a large TCP packet, or after a ping has gone
 * unanswered. They therefore cause no traffic on a healthy, idle node.
 */
final class TransportCheck extends ProtocolPart {

    /** The time between two checks, which is also the time that a member has to answer. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** After this many consecutive failed checks, this node reports a {@link TransportFault}. */
    private static final int FAILURES = 3;

    /** The members whose latest TCP ping may still be unanswered. */
    private final Set<TrackedMember> pinged = new LinkedHashSet<>();

    /** The latest member that has answered a probe without answering its pings by UDP. */
    private @Nullable TrackedMember answeredIndirectly;

    /** The member that is being checked, or null. */
    private @Nullable NodeId target;

    /** The transport by which the target has to answer. */
    private TransportKind checked = TransportKind.TCP;

    private long sequence;
    private int failures;

    /** When {@link #advance} last started a check or looked for a member to check. */
    private long startedNanos = Timers.NEVER;

    TransportCheck(SwimContext context, MemberList members, PacketSender sender) {
        super(context, members, sender);
    }

    /**
     * Evaluates the previous check and starts the next one if it is due. Called once per probe
     * interval.
     */
    void advance() {
        if (context.now() - startedNanos >= INTERVAL_NANOS) {
            startNextCheck();
        }
        // A check has several pings by UDP, so that packet loss does not look like a firewall.
        TrackedMember member = liveTarget();
        if (member != null) {
            sender.pingWithoutProbe(member, false);
        }
    }

    private void startNextCheck() {
        TrackedMember member = liveTarget();
        if (member != null) {
            countFailure(member);
        }
        startedNanos = context.now();
        if (member == null) {
            end();
            member = udpTarget();
            checked = member == null ? TransportKind.TCP : TransportKind.UDP;
            member = member == null ? tcpTarget() : member;
            if (member == null) {
                return;
            }
            target = member.id();
            sequence = context.random().nextLong();
        }
        pingSent(member);
        sender.sendLargePing(member.id(), sequence);
    }

    private @Nullable TrackedMember liveTarget() {
        return target == null ? null : members.getLive(target);
    }

    /**
     * Counts a failed check, unless the other transport was silent too. In that case the member is
     * frozen or cut off, which says nothing about a transport.
     */
    private void countFailure(TrackedMember member) {
        boolean isTcp = checked == TransportKind.TCP;
        TransportKind other = isTcp ? TransportKind.UDP : TransportKind.TCP;
        if (member.contact().traffic(other).receivedNanos >= startedNanos && ++failures == FAILURES) {
            NodeId self = members.self().id();
            report(
                    isTcp && !hasReceivedTcp(member)
                            ? new TransportFault(checked, member.id(), self)
                            : new TransportFault(checked, self, member.id()));
        }
    }

    /**
     * Returns whether the member or another machine has ever reached this node by TCP. If none has,
     * the reply to a ping was probably lost, rather than the ping. Other nodes on this machine
     * prove nothing, because they bypass its firewall.
     */
    private boolean hasReceivedTcp(TrackedMember member) {
        String host = members.self().address().host();
        return members.live().stream()
                .filter(it -> it == member || !it.address().host().equals(host))
                .map(it -> it.contact().traffic(TransportKind.TCP))
                .anyMatch(it -> it.receivedNanos != Timers.NEVER);
    }

    /** Records that a probe has succeeded, so that the member is checked if UDP was no help. */
    void probeAnswered(TrackedMember member) {
        if (isUnanswered(member, TransportKind.UDP, 0)) {
            answeredIndirectly = member;
        }
    }

    /** Records a TCP ping, so that the member is checked if it does not answer. */
    void pingSent(TrackedMember member) {
        member.contact().traffic(TransportKind.TCP).unansweredNanos = context.now();
        pinged.removeIf(it -> members.get(it.address()) != it || !isUnanswered(it, TransportKind.TCP, 0));
        pinged.add(member);
    }

    private boolean isUnanswered(TrackedMember member, TransportKind transport, long forNanos) {
        long sentNanos = member.contact().traffic(transport).unansweredNanos;
        return sentNanos != Timers.NEVER && context.now() - sentNanos >= forNanos;
    }

    private @Nullable TrackedMember udpTarget() {
        TrackedMember member = answeredIndirectly;
        answeredIndirectly = null;
        return member != null && isUnanswered(member, TransportKind.UDP, 0) ? aliveAt(member.address()) : null;
    }

    private @Nullable TrackedMember tcpTarget() {
        Address recipient = sender.takeLargeTcpRecipient();
        for (TrackedMember member : pinged) {
            if (isUnanswered(member, TransportKind.TCP, INTERVAL_NANOS) && aliveAt(member.address()) == member) {
                return member;
            }
        }
        return recipient == null ? null : aliveAt(recipient);
    }

    private @Nullable TrackedMember aliveAt(Address address) {
        TrackedMember member = members.get(address);
        return member != null && member.status() == MemberStatus.ALIVE ? member : null;
    }

    /**
     * Ends the check if the target has answered by the transport in question. By TCP, only the
     * reply to a large ping counts, even if that belonged to an earlier check.
     */
    void handleAck(Packet packet, long ackSequence) {
        if (packet.sender().equals(target)
                && packet.transport() == checked
                && (checked == TransportKind.UDP || ackSequence == sequence)) {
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

    private void report(@Nullable TransportFault fault) {
        context.listeners().notify(l -> l.transportFaultChanged(fault));
    }
}
