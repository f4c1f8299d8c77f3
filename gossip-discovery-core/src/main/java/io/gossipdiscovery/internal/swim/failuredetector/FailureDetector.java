package io.gossipdiscovery.internal.swim.failuredetector;

import static io.gossipdiscovery.internal.config.Setting.PROBE_ATTEMPTS;
import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.membership.Suspicion;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Packet;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.PingReply;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.TcpOutcome;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Probes one member after the other, one in each interval (SWIM 3.1).
 *
 * <p>A failed {@link Probe} makes a member SUSPECT. It is declared dead if it does not refute the
 * suspicion in time. If a {@link Lifelines lifeline}, an idle TCP connection to a member, closes, a
 * probe starts at once.
 */
public final class FailureDetector extends ProtocolPart {
    /**
     * When a node reports that a suspect refused a TCP connection, about this many randomly chosen
     * nodes try to connect too, in order to confirm the crash.
     */
    static final int VERIFIERS = 10;

    /**
     * Number of probes per interval while this node is unsure which members are reachable, for
     * example after it was cut off. Normally there is one probe per interval.
     */
    private static final int SEARCH_PROBES = 8;

    /**
     * Extra probes per interval, sent to members that have answered before. They keep failure
     * detection fast if a faulty node has filled the member list with nodes that do not exist.
     */
    private static final int PROVEN_PROBES = 3;

    /**
     * If no node confirms or refutes a suspicion, the rumor about it may have been lost. The rumor
     * is then sent again to this many random members.
     */
    private static final int REPEAT_RECEIVERS = 8;

    /** Average number of nodes that probe a suspect one last time before declaring it dead. */
    private static final int FINAL_PROBERS = 32;

    /** The number of probes that one call of {@link #probeOnDemand} starts. Further members wait for the next call. */
    private static final int PROBES_ON_DEMAND = 3;

    private final Membership membership;
    private final LocalHealth localHealth;
    private final IsolationDetector isolation;
    private final Prober prober;
    private final ProbeOrder probeOrder;
    private final Lifelines lifelines;
    private final IndirectProbes indirectProbes;
    private final TransportCheck transportCheck;

    public FailureDetector(SwimContext context, Membership membership, PacketSender sender) {
        super(context, membership.members(), sender);
        this.membership = membership;
        localHealth = new LocalHealth(context);
        isolation = new IsolationDetector(context, members);
        transportCheck = new TransportCheck(context, members, sender);
        prober = new Prober(context, membership, sender, localHealth, isolation, transportCheck);
        probeOrder = new ProbeOrder(members, context.random());
        lifelines = new Lifelines(context, members, sender, prober, transportCheck);
        indirectProbes = new IndirectProbes(context, members, sender);
    }

    /**
     * Starts to probe after a random delay, so that nodes started together do not probe together.
     */
    public void start() {
        startPeriodIn(context.random().nextLong(config.nanos(PROBE_INTERVAL)));
    }

    private void startPeriodIn(long delayNanos) {
        context.timers().schedule(delayNanos, this::startPeriod);
    }

    private void startPeriod() {
        if (membership.localMember().isLeaving()) {
            return;
        }
        long interval = config.nanos(PROBE_INTERVAL);
        boolean isIsolated = isolation.isIsolated();
        long pauseNanos = isIsolated ? interval : localHealth.stretch(interval);
        startPeriodIn(Math.max(pauseNanos, context.timers().busyNanos()));
        boolean isSearching = isIsolated || prober.someMembersMayNotExist();

        if (prober.someMembersMayNotExist()) {
            members.sample(PROVEN_PROBES, member -> member.contact().hasAnswered)
                    .forEach(prober::probe);
        }
        for (int i = 0; i < (isSearching ? SEARCH_PROBES : 1); i++) {
            TrackedMember member = probeOrder.next();
            if (member != null) {
                prober.probe(member);
            }
        }
        if (!context.timers().isOverloaded()) { // lost packets would look like a firewall
            transportCheck.advance();
        }
    }

    public void memberChanged(MemberChange change) {
        if (change.member() == members.self() && change.isRefutation()) {
            localHealth.worsen(); // a healthy node would not have been suspected (Lifeguard IV-A)
        }
        probeOrder.memberChanged(change);
        lifelines.memberChanged(change);
        if (change.cause() instanceof Rumor.Suspect report) {
            Suspicion suspicion = change.member().suspicion();
            if (suspicion != null) {
                suspicionChanged(change.member(), suspicion, report);
            } else { // a later rumor in the same packet ended the suspicion
                context.listeners().notify(l -> l.memberSuspected(report, 1, 0));
            }
        }
    }

    /** Schedules the timeout of a new suspicion, or reschedules it after a further report. */
    private void suspicionChanged(TrackedMember suspect, Suspicion suspicion, Rumor.Suspect report) {
        boolean isOurs = report.reporter().equals(members.self().id());
        if (isOurs && suspicion.reporterCount() == 1) {
            suspicion.stretch(localHealth.stretchFactor());
            long halfNanos = (suspicion.deadlineNanos() - context.now()) / 2;
            context.timers().schedule(halfNanos, () -> repeat(suspect, suspicion));
        }
        long remainingNanos = Math.max(0, suspicion.deadlineNanos() - context.now());
        decideIn(remainingNanos, suspect, suspicion);
        int reporters = suspicion.reporterCount();
        context.listeners().notify(l -> l.memberSuspected(report, reporters, remainingNanos));
        if (report.evidence() == FailureEvidence.CONNECTION_REFUSED) {
            membership.markUnresponsive(suspect, suspicion);
            if (!membership.declareDeadIfProven(suspect, suspicion)) {
                verifyRefusal(suspect, suspicion);
            }
        } else if (suspicion.reporterCount() == 1) {
            // Give the suspect one round trip to refute the suspicion before it is marked as
            // unresponsive.
            long timeoutNanos = config.nanos(PROBE_TIMEOUT);
            context.timers()
                    .schedule(
                            sender.roundTrips().timeoutNanos(suspect, timeoutNanos),
                            () -> membership.markUnresponsive(suspect, suspicion));
        }
    }

    /** Resends a suspicion that nobody has confirmed or refuted, in case it was lost. */
    private void repeat(TrackedMember suspect, Suspicion suspicion) {
        if (suspect.suspicion() == suspicion && suspicion.reporterCount() == 1 && !isIsolated()) {
            members.sample(REPEAT_RECEIVERS, member -> member.status() == MemberStatus.ALIVE)
                    .forEach(member -> sender.sendSuspicions(TransportKind.UDP, member.id()));
        }
    }

    private void decideIn(long delayNanos, TrackedMember suspect, Suspicion suspicion) {
        context.timers().set(suspicion.timer, delayNanos, () -> decide(suspect, suspicion));
    }

    /**
     * Called when a suspect has not shown in time that it is alive. Declares it dead if this node's
     * own probe of it has failed. Otherwise, probes it and decides again later.
     */
    private void decide(TrackedMember suspect, Suspicion suspicion) {
        if (membership.localMember().isLeaving()) {
            return;
        }
        if (isolation.mayBeIsolated(suspicion.startNanos())) {
            // This node's own network may have failed, so the missing replies prove nothing about
            // the suspect. Postpone the decision to declare it dead.
            decideIn(config.nanos(PROBE_INTERVAL), suspect, suspicion);
        } else if (suspect.contact().probeFailedNanos >= suspicion.startNanos()) {
            if (!isolation.hasAnswerSince(suspicion.startNanos())) {
                suspicion.retractFrozen();
            }
            boolean isFrozen = suspicion.evidence() == FailureEvidence.FROZEN;
            membership.declareDead(suspect, isFrozen ? FailureEvidence.FROZEN : FailureEvidence.NO_REPLY);
        } else {
            long probeNanos = prober.timeoutNanos(suspect) * config.get(PROBE_ATTEMPTS);
            long timeoutNanos = config.nanos(PROBE_TIMEOUT);
            decideIn(probeNanos + timeoutNanos, suspect, suspicion);
            if (isChosenToProbe()) {
                prober.probe(suspect);
            }
        }
    }

    /**
     * Decides whether this node probes a suspect whose timeout has expired. In a large cluster,
     * only a random subset of nodes does, so that the suspect is not flooded with probes.
     */
    private boolean isChosenToProbe() {
        return members.clusterSize() <= FINAL_PROBERS
                || prober.someMembersMayNotExist()
                || context.random().nextInt(members.clusterSize()) < FINAL_PROBERS;
    }

    /**
     * Tries to connect to a suspect that has refused another node's TCP connection. If it refuses
     * this node too, it is declared dead. To avoid a flood of probes, only about {@link #VERIFIERS}
     * random nodes make this attempt.
     */
    private void verifyRefusal(TrackedMember suspect, Suspicion suspicion) {
        if (suspect.contact().hasAcceptedTcp
                && !suspicion.isRefusedReporter(members.self().id())
                && context.random().nextInt(members.clusterSize()) < VERIFIERS) {
            prober.probeWithTcp(suspect);
        }
    }

    /** Handles replies to probes and requests for indirect probes. Ignores all other messages. */
    public void handle(Packet packet) {
        Message message = packet.message();
        if (message instanceof Message.Ack ack) {
            TrackedMember member = members.getLive(packet.sender());
            if (member != null && packet.transport() == TransportKind.TCP) {
                member.contact().hasAcceptedTcp = true; // a TCP ack means that a TCP ping arrived
            }
            if (member != null && packet.transport() == TransportKind.UDP) {
                measure(member, ack);
            }
            transportCheck.handleAck(packet, ack.sequence());
            prober.handleAck(packet, ack.sequence());
            indirectProbes.handleAck(ack.sequence());
        } else if (message instanceof Message.Nack nack) {
            prober.handleNack(packet.sender(), nack.sequence());
        } else if (message instanceof Message.Replaced replaced) {
            prober.handleReplaced(packet.sender(), replaced);
        } else if (message instanceof Message.PingRequest request) {
            indirectProbes.handleRequest(packet, request);
        }
    }

    /**
     * Records the round-trip time of an ack. If the ack was late, pings the member again for a
     * fresh measurement. Otherwise, a single pause would leave the member with a long timeout and
     * delay the detection of its next failure.
     */
    private void measure(TrackedMember member, Message.Ack ack) {
        if (sender.roundTrips().ackReceived(member.id(), ack.sequence())) {
            sender.pingWithoutProbe(member, false);
        }
    }

    public void tcpChanged(Address to, TcpOutcome outcome) {
        if (outcome != TcpOutcome.LIFELINE_BROKEN) {
            membership.portAnswered(to);
        }
        switch (outcome) {
            case ACCEPTED -> prober.tcpAccepted(to);
            case REFUSED -> prober.tcpRefused(to);
            case LIFELINE_BROKEN -> lifelines.broken(to);
        }
    }

    /** Probes a member now. For this node's own address, it asks some peers to do so. */
    public void checkNow(Address address) {
        TrackedMember member = members.get(address);
        if (member == members.self()) {
            prober.askForPing();
        } else if (member != null && member.isLive()) {
            prober.probe(member);
        }
    }

    /**
     * Probes a few of the members whose instances leave calls unanswered, and returns those that have to wait. The
     * members that have not answered a probe for the longest time go first. Instances that are merely slow keep answering
     * probes, so they do not delay the probe of one that was fast until it froze.
     */
    public Set<Address> probeOnDemand(Set<Address> silent) {
        List<TrackedMember> due = silent.stream()
                .map(members::get)
                .filter(it -> it != null
                        && it != members.self()
                        && it.status() == MemberStatus.ALIVE
                        && !prober.isProbing(it))
                .sorted(Comparator.comparingLong(it -> it.contact().answeredNanos))
                .toList();
        due.stream().limit(PROBES_ON_DEMAND).forEach(it -> prober.probe(it, true));
        return due.stream()
                .skip(PROBES_ON_DEMAND)
                .map(TrackedMember::address)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns whether a member has replied to its latest probe. An unknown member causes no concern. */
    public PingReply replyOf(Address address) {
        TrackedMember member = members.get(address);
        if (member == null) {
            return PingReply.RECEIVED;
        }
        return member.status() == MemberStatus.ALIVE ? prober.replyOf(member) : PingReply.OVERDUE;
    }

    /** Records a pause of this process, which lengthens probe timeouts for a while. */
    public void wasPaused() {
        localHealth.worsen();
    }

    /** How unreliable this node considers itself: 0 is healthy, higher is worse. */
    public int localHealth() {
        return localHealth.score();
    }

    /**
     * Returns whether this node seems to have lost contact with all peers. Its own network may have
     * failed then, so it does not declare members dead for failing to reply.
     */
    public boolean isIsolated() {
        return isolation.isIsolated();
    }
}
