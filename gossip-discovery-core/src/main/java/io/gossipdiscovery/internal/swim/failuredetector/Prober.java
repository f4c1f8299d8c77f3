package io.gossipdiscovery.internal.swim.failuredetector;

import static io.gossipdiscovery.internal.config.Setting.PROBE_ATTEMPTS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_HELPERS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.TcpAnswer;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.HashMap;
import java.util.Map;

/**
 * Runs the probes. The first attempt is a ping by UDP. Later ones also ask other members to ping
 * the target, and the last one tries TCP as well. If nothing is answered, the target becomes
 * SUSPECT.
 */
final class Prober extends ProtocolPart {
    /**
     * A member that refuses a TCP connection may still be alive and reply by UDP. The minimum wait
     * for that reply is the probe timeout divided by this number.
     */
    static final int MIN_REFUSAL_WAIT_DIVISOR = 5;

    /**
     * If at most this many members have recently refused TCP connections, they have probably
     * crashed. If more have, the cause may be a firewall.
     */
    private static final int MAX_REFUSALS = 2;

    /**
     * If at most this fraction of the live peers refuse TCP connections, each refusal is evidence
     * of a crash. More refusals may point to a firewall instead.
     */
    private static final double MAX_REFUSED_SHARE = 0.2;

    /**
     * If many members refuse TCP connections, the cause may be a firewall rather than crashes. A
     * refusal then counts as evidence of a crash only if at least this many members still answer
     * probes.
     */
    private static final int NEEDED_ANSWERS = 2;

    /**
     * Number of past probe intervals whose results {@link #isRefusalCredible} considers when
     * deciding whether refused connections indicate a crash or a firewall.
     */
    private static final int RECENT_INTERVALS = 2;

    /**
     * A probe on demand begins with a further ping, and waits this long before its first attempt. A caller thus learns of a pause
     * early, whereas the member has as long to reply as if the probe had begun 200 ms after the call.
     */
    private static final long EARLY_PING_NANOS = 160_000_000;

    /** The least time after which the reply to a ping is overdue. Only a caller's load balancer acts on that. */
    private static final long OVERDUE_NANOS = 40_000_000;

    private final Membership membership;
    private final LocalHealth localHealth;
    private final IsolationDetector isolation;
    private final TransportCheck transportCheck;
    private final Map<Long, Probe> bySequence = new HashMap<>();
    private final Map<NodeId, Probe> byTarget = new HashMap<>();

    /**
     * Time of the last failed probe of a member that has never answered. Such a member may not
     * exist at all, because a faulty node can spread false addresses.
     */
    private long unprovenFailedNanos = Timers.NEVER;

    Prober(
            SwimContext context,
            Membership membership,
            PacketSender sender,
            LocalHealth localHealth,
            IsolationDetector isolation,
            TransportCheck transportCheck) {
        super(context, membership.members(), sender);
        this.membership = membership;
        this.localHealth = localHealth;
        this.isolation = isolation;
        this.transportCheck = transportCheck;
    }

    /** Probes a member now, unless a probe of this member is running. */
    void probe(TrackedMember member) {
        probe(member, false);
    }

    void probe(TrackedMember member, boolean isOnDemand) {
        Probe running = byTarget.get(member.id());
        if (running != null) {
            running.isOnDemand &= isOnDemand;
        } else if (!membership.localMember().isLeaving()) {
            Probe probe = new Probe(member, context.random().nextLong(), context.now());
            probe.isOnDemand = isOnDemand;
            bySequence.put(probe.sequence, probe);
            byTarget.put(probe.target, probe);
            if (isOnDemand) {
                context.timers().set(probe.timer, EARLY_PING_NANOS, () -> nextAttempt(probe));
                pingByUdp(probe);
            } else {
                nextAttempt(probe);
            }
        }
    }

    PingReply replyOf(TrackedMember member) {
        Probe probe = byTarget.get(member.id());
        if (probe == null) {
            return PingReply.RECEIVED;
        }
        return context.now() - probe.startNanos >= sender.roundTrips().timeoutNanos(member, OVERDUE_NANOS)
                ? PingReply.OVERDUE
                : PingReply.PENDING;
    }

    boolean isProbing(TrackedMember member) {
        return byTarget.containsKey(member.id());
    }

    /** Probes a member by UDP and TCP at once, so that a refused connection reveals a crash. */
    void probeWithTcp(TrackedMember member) {
        probe(member);
        Probe probe = byTarget.get(member.id());
        if (probe != null && context.now() - probe.tcpSentNanos >= minRefusalWaitNanos()) {
            pingByTcp(probe);
        }
    }

    /** Starts the next attempt. If all have timed out, the probe has failed. */
    private void nextAttempt(Probe probe) {
        if (isObsolete(probe)) {
            end(probe);
            return;
        }
        if (probe.attempts == config.get(PROBE_ATTEMPTS)) {
            if (probe.isOnDemand && probe.nacks.isEmpty() && !probe.silentHelpers.isEmpty()) {
                // No helper replies either, so this node may be cut off. Going on would make it suspect every member
                // that it calls.
                end(probe);
                return;
            }
            if (mayBeOwnFault(probe) && !probe.isConfirmedByHelpers()) {
                localHealth.worsen(); // perhaps this node is the faulty one (Lifeguard IV-A)
            }
            boolean isFrozen = probe.tcp == TcpAnswer.ACCEPTED;

            fail(probe, isFrozen ? FailureEvidence.FROZEN : FailureEvidence.NO_REPLY);
            return;
        }

        context.timers().set(probe.timer, timeoutNanos(probe.member), () -> nextAttempt(probe));
        probe.attempts++;
        pingByUdp(probe);
        if (probe.attempts > 1) {
            askHelpers(probe);
        }
        if (probe.attempts == config.get(PROBE_ATTEMPTS)) {
            pingByTcp(probe); // last attempt only: TCP needs more packets than UDP
        }
    }

    /**
     * Returns how long to wait for the reply to a ping. The configured timeout is extended if this
     * node is unhealthy or busy, or if measured round trips are slow.
     */
    long timeoutNanos(TrackedMember member) {
        long ownNanos = Math.max(
                localHealth.stretch(config.nanos(PROBE_TIMEOUT)),
                context.timers().busyNanos());
        return sender.roundTrips().timeoutNanos(member, ownNanos);
    }

    private void pingByUdp(Probe probe) {
        probe.member.contact().traffic(TransportKind.UDP).unansweredNanos = context.now();
        sender.send(TransportKind.UDP, probe.target, sender.ping(probe.target, probe.sequence));
    }

    private void pingByTcp(Probe probe) {
        probe.tcpSentNanos = context.now();
        probe.tcp = probe.tcp == null ? TcpAnswer.NO_ANSWER : probe.tcp;
        sender.send(TransportKind.TCP, probe.target, sender.ping(probe.target, probe.sequence));
    }

    /** Asks some peers to ping this node, which shows whether they can reach its address. */
    void askForPing() {
        for (TrackedMember helper :
                members.sample(Math.max(1, config.get(PROBE_HELPERS)), it -> it.status() == MemberStatus.ALIVE)) {
            sender.send(
                    TransportKind.UDP,
                    helper.id(),
                    new Message.PingRequest(
                            context.random().nextLong(), members.self().id()));
        }
    }

    private void askHelpers(Probe probe) {
        for (TrackedMember helper : members.sample(
                config.get(PROBE_HELPERS), member -> member != probe.member && member.status() == MemberStatus.ALIVE)) {
            Message request = new Message.PingRequest(probe.sequence, probe.target);
            sender.send(TransportKind.UDP, helper.id(), request);
            if (!probe.nacks.contains(helper.id())) {
                probe.silentHelpers.add(helper);
            }
        }
    }

    private void fail(Probe probe, FailureEvidence evidence) {
        end(probe);
        ProbeResult result = probe.result(null, context.now());
        context.listeners().notify(l -> l.probeEnded(result));
        probe.member.contact().probeFailedNanos = context.now();
        if (!probe.targetExists()) {
            unprovenFailedNanos = context.now();
        }
        NodeId self = members.self().id();
        membership.merge(new Rumor.Suspect(probe.target, probe.member.incarnation(), self, evidence), true);
        // Every failure except a refused connection is a sign that this node may be cut off. Even
        // FROZEN (the target accepts connections but does not reply) is such a sign, because all
        // peers look frozen if this node's inbound traffic is blocked.
        boolean isUnanswered = evidence != FailureEvidence.CONNECTION_REFUSED;
        if (isUnanswered && mayBeOwnFault(probe)) {
            isolation.probeFailed();
        } else if (isUnanswered) {
            isolation.inconclusiveProbeFailed();
        }
    }

    /**
     * Returns whether a failed probe may mean that this node itself is slow or cut off. If the
     * target has never replied while other members do, the target is the more likely cause. The same
     * holds for a probe on demand, because its target was chosen for being silent.
     */
    private boolean mayBeOwnFault(Probe probe) {
        return !probe.isOnDemand
                && (probe.targetExists() || !isolation.hasAnswerSince(probe.startNanos - config.nanos(PROBE_INTERVAL)));
    }

    /**
     * Whether a recent probe failed for a member that has never replied. Such a member may not
     * exist, because a faulty node can gossip made-up members.
     */
    boolean someMembersMayNotExist() {
        long sinceNanos = context.now() - unprovenFailedNanos;
        return sinceNanos <= 2 * localHealth.stretch(config.nanos(PROBE_INTERVAL));
    }

    /** Ends a probe successfully: the target answered, directly or through another member. */
    void handleAck(Packet packet, long sequence) {
        Probe probe = bySequence.get(sequence);
        if (probe == null) {
            return;
        }
        end(probe);
        probe.member.contact().hasAnswered = true;
        probe.member.contact().answeredNanos = context.now();
        probe.member.contact().refusedNanos = Timers.NEVER;
        probe.member.contact().probeFailedNanos = Timers.NEVER;
        if (probe.tcp == TcpAnswer.REFUSED) {
            // The member replied although its TCP port refused the connection, so a firewall must
            // be blocking that port. Stop treating its refusals as crashes until TCP works again.
            probe.member.contact().hasAcceptedTcp = false;
        }
        // One slow instance nearby would otherwise hide that the random probes fail.
        if (!probe.isOnDemand) {
            localHealth.improve();
            isolation.probeAnswered(probe.target);
        }
        transportCheck.probeAnswered(probe.member);
        ProbeResult result = probe.result(packet, context.now());
        context.listeners().notify(l -> l.probeEnded(result));
    }

    /** Records that a member pinged the target on this node's behalf and got no reply. */
    void handleNack(NodeId helper, long sequence) {
        Probe probe = bySequence.get(sequence);
        if (probe != null && probe.silentHelpers.removeIf(it -> it.id().equals(helper))) {
            probe.nacks.add(helper);
        }
    }

    /**
     * Handles a reply which says that a new process runs at the probed address. Declares the old
     * process dead, but only if the reply really comes from that address.
     */
    void handleReplaced(NodeId sender, Message.Replaced replaced) {
        Probe probe = bySequence.get(replaced.sequence());
        if (probe == null
                || !probe.target.address().equals(sender.address())
                || probe.target.generation() != replaced.generation()) {
            return;
        }
        end(probe);
        if (!isObsolete(probe)) {
            membership.declareDead(probe.member, FailureEvidence.CONNECTION_REFUSED);
        }
    }

    void tcpAccepted(Address address) {
        TrackedMember member = members.get(address);
        if (member == null) {
            return;
        }
        member.contact().hasAcceptedTcp = true;
        Probe probe = byTarget.get(member.id());
        if (probe != null && probe.tcp != null) {
            probe.tcp = TcpAnswer.ACCEPTED;
        }
    }

    /**
     * Handles a refused connection. Firewalls also refuse, so the refusal counts only if the
     * process accepted a connection earlier and now does not answer by UDP.
     */
    void tcpRefused(Address address) {
        TrackedMember member = members.get(address);
        Probe probe = member == null ? null : byTarget.get(member.id());
        if (probe == null || !probe.member.contact().hasAcceptedTcp || probe.tcp == TcpAnswer.REFUSED) {
            return;
        }
        probe.tcp = TcpAnswer.REFUSED;
        probe.member.contact().refusedNanos = context.now();
        // A firewall may have refused the connection, so ping by UDP before assuming a crash. The
        // refusal took one round trip to arrive; wait at least twice as long for the reply.
        boolean wasTried = probe.tcpSentNanos != Timers.NEVER;
        long roundTripNanos = wasTried ? context.now() - probe.tcpSentNanos : 0;
        waitForUdpReply(probe, Math.max(minRefusalWaitNanos(), localHealth.stretch(2 * roundTripNanos)));
        pingByUdp(probe);
    }

    private long minRefusalWaitNanos() {
        return localHealth.stretch(config.nanos(PROBE_TIMEOUT) / MIN_REFUSAL_WAIT_DIVISOR);
    }

    private void waitForUdpReply(Probe probe, long nanos) {
        context.timers().set(probe.refusalTimer, nanos, () -> refusalWaitEnded(probe, nanos));
    }

    private void refusalWaitEnded(Probe probe, long nanos) {
        if (isObsolete(probe)) {
            end(probe);
        } else if (probe.tcp == TcpAnswer.REFUSED && isRefusalCredible()) {
            fail(probe, FailureEvidence.CONNECTION_REFUSED);
        } else if (probe.tcp == TcpAnswer.REFUSED) {
            waitForUdpReply(probe, nanos);
            members.sample(NEEDED_ANSWERS, member -> member.status() == MemberStatus.ALIVE && !isProbing(member))
                    .forEach(this::probe);
        }
    }

    /**
     * Returns whether refused connections indicate crashes rather than a firewall or local network
     * fault. A crash is assumed if only a few members refuse connections. It is also assumed if at
     * least two members have recently answered probes, which shows that this node's network works.
     */
    private boolean isRefusalCredible() {
        long sinceNanos = context.now() - RECENT_INTERVALS * config.nanos(PROBE_INTERVAL);
        int refusals = 0;
        int answers = 0;
        for (TrackedMember member : members.all()) {
            refusals += member.contact().refusedNanos >= sinceNanos ? 1 : 0;
            answers += member.contact().answeredNanos >= sinceNanos ? 1 : 0;
        }
        return answers >= NEEDED_ANSWERS
                || refusals <= MAX_REFUSALS
                || refusals <= MAX_REFUSED_SHARE * members.live().size();
    }

    /**
     * Returns whether the result of a probe no longer matters: the target has died, left or
     * restarted since the probe began, or this node is leaving.
     */
    private boolean isObsolete(Probe probe) {
        return membership.localMember().isLeaving() || members.getLive(probe.target) != probe.member;
    }

    private void end(Probe probe) {
        probe.timer.cancel();
        probe.refusalTimer.cancel();
        bySequence.remove(probe.sequence);
        byTarget.remove(probe.target);
    }
}
