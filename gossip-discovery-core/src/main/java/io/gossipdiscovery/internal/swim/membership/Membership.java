package io.gossipdiscovery.internal.swim.membership;

import static io.gossipdiscovery.internal.config.Setting.FORGET_AFTER;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.DropReason;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.WireFormat;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Merges rumors into the member list (SWIM 4.2). Conflicts are decided by generation (raised on
 * restart), then incarnation (raised to refute a suspicion), then status. Rumors about this node go
 * to {@link LocalMember}.
 */
public final class Membership {
    static final long NANOS_PER_SECOND = 1_000_000_000L;

    /**
     * How long to remember a forged death report whose {@link NodeId#generation} is close to the
     * maximum. The affected node cannot refute such a report, because it cannot take a higher
     * generation. It counts as dead until the report is forgotten, so this time is short.
     */
    private static final long IRREFUTABLE_SECONDS = 10;

    private final SwimContext context;
    private final NodeConfig config;

    /**
     * The members, under three invariants:
     *
     * <ul>
     *   <li>An address has at most one entry. Until that is forgotten, its generation, incarnation
     *       and status, compared in this order, never decrease.
     *   <li>No rumor changes this node's own entry directly. {@link #localMember} decides that.
     *   <li>Each change of id, incarnation, status or metadata goes through a method of the list,
     *       which keeps the view hash right and records the change for the other parts of the
     *       protocol.
     * </ul>
     */
    private final MemberList members;

    private final LocalMember localMember;
    private final MetadataLimit metadataLimit;
    private long lastChangeNanos;

    public Membership(SwimContext context, NodeId self) {
        this.context = context;
        this.config = context.config();
        this.members = new MemberList(context, self);
        this.localMember = new LocalMember(context, members);
        this.metadataLimit = new MetadataLimit(context, members);
    }

    public MemberList members() {
        return members;
    }

    public LocalMember localMember() {
        return localMember;
    }

    /** When a rumor last changed what this node knows about another member. */
    public long lastChangeNanos() {
        return lastChangeNanos;
    }

    /**
     * Merges a rumor about the status of a member.
     *
     * @param mustGossip whether to pass the rumor on if it changes what this node knows
     */
    public void merge(Rumor.StatusRumor received, boolean mustGossip) {
        if (received.incarnation() > WireFormat.MAX_COUNTER) {
            reject(received, DropReason.COUNTER_TOO_HIGH);
            return;
        }
        if (isAboutSelf(received)) {
            localMember.merge(received);
            return;
        }
        if (isIrrefutable(received) && received.ageSeconds() >= IRREFUTABLE_SECONDS) {
            return; // the rumor has expired
        }
        TrackedMember member = members.get(received.about().address());
        if (member == null) {
            add(received, mustGossip);
            return;
        }
        Rumor.StatusRumor rumor = received instanceof Rumor.Dead dead && isTooEarly(dead, member)
                ? new Rumor.Suspect(dead.about(), dead.incarnation(), dead.reporter(), dead.evidence())
                : received;
        int order = rumor.compareTo(member.id.generation(), member.incarnation, member.status);
        if (order > 0) {
            notifyIfDead(rumor);
            replace(member, rumor, mustGossip);
        } else if (order == 0 && rumor instanceof Rumor.Suspect suspect) {
            confirm(member, suspect);
        }
    }

    /**
     * Returns whether it is too early to believe a rumor that a member is dead. Normally, this node
     * must first have listed the member as SUSPECT for a minimum time. No wait is needed if the
     * rumor says that the member refused connections from two different nodes.
     */
    private boolean isTooEarly(Rumor.Dead dead, TrackedMember member) {
        return member.isLive()
                && member.id.equals(dead.about())
                && !isProven(dead, member)
                && (member.suspicion == null || member.suspicion.isTooEarlyForDead(context.now()));
    }

    /**
     * Returns whether a DEAD rumor can be believed at once, because it names two different nodes
     * whose connections the member refused.
     */
    private boolean isProven(Rumor.Dead dead, TrackedMember member) {
        NodeId second = dead.secondReporter();
        return dead.evidence() == FailureEvidence.CONNECTION_REFUSED
                && second != null
                && !second.address().equals(dead.reporter().address())
                && isCredible(dead.reporter(), member)
                && isCredible(second, member);
    }

    private boolean isCredible(NodeId reporter, TrackedMember member) {
        if (reporter.address().equals(member.address())) {
            return false;
        }
        return !reporter.equals(members.self().id())
                || member.suspicion != null && member.suspicion.isRefusedReporter(reporter);
    }

    public void merge(Rumor.Metadata rumor, boolean mustGossip) {
        if (rumor.version() > WireFormat.MAX_COUNTER) {
            reject(rumor, DropReason.COUNTER_TOO_HIGH);
            return;
        }
        if (isAboutSelf(rumor)) {
            localMember.merge(rumor);
            return;
        }
        TrackedMember known = members.get(rumor.about().address());
        if (known != null && known.knows(rumor)) {
            return;
        }
        MemberMetadata metadata = MemberMetadata.read(rumor);
        if (metadata == null) {
            reject(rumor, DropReason.MALFORMED);
            return;
        }
        TrackedMember member = findOrAdd(rumor.about());
        if (member != null && member.isReplacedBy(metadata)) {
            store(member, metadata, mustGossip);
        }
    }

    private void store(TrackedMember member, MemberMetadata metadata, boolean mustGossip) {
        lastChangeNanos = context.now();
        Rumor cause = new Rumor.MetadataVersion(member.id, metadata.version());
        int heapBytes = MetadataLimit.heapBytes(member, metadata, context.hints());
        if (metadataLimit.hasRoom(member, heapBytes)) {
            members.update(member, cause, mustGossip, () -> member.setMetadata(metadata, heapBytes));
        } else {
            reject(cause, DropReason.METADATA_LIMIT);
            metadataLimit.refuse(member, new MetadataLimit.Refused(metadata.version(), metadata.hash(), heapBytes));
        }
    }

    /**
     * Applies a delta to a member's metadata. The delta is ignored if this node's copy is older
     * than the version on which it is based.
     */
    public void merge(Rumor.MetadataDelta delta, boolean mustGossip) {
        TrackedMember member = members.get(delta.about());
        if (delta.version() > WireFormat.MAX_COUNTER) {
            reject(delta, DropReason.COUNTER_TOO_HIGH);
        } else if (isAboutSelf(delta)) {
            localMember.merge(new Rumor.MetadataVersion(delta.about(), delta.version()));
        } else if (member != null) {
            MemberMetadata metadata = member.apply(delta);
            if (metadata != null) {
                store(member, metadata, mustGossip);
            }
        }
    }

    private boolean isAboutSelf(Rumor rumor) {
        return rumor.about().address().equals(members.self().address());
    }

    /**
     * Returns the member with this id. If it is unknown, adds it as ALIVE first.
     *
     * @return null if the member has restarted with a newer id, or if the member list is full
     */
    public @Nullable TrackedMember findOrAdd(NodeId id) {
        TrackedMember member = members.get(id.address());
        if (member == null || id.generation() > member.id.generation()) {
            merge(new Rumor.Alive(id, 0), false);
            member = members.get(id.address());
        }
        return member != null && member.id.equals(id) ? member : null;
    }

    /** Declares a member dead based on this node's own probes. */
    public void declareDead(TrackedMember member, FailureEvidence evidence) {
        declareDead(member, members.self().id(), evidence, null);
    }

    private void declareDead(
            TrackedMember member, NodeId reporter, FailureEvidence evidence, @Nullable NodeId secondReporter) {
        Rumor.Dead dead = new Rumor.Dead(member.id, member.incarnation, reporter, 0, evidence, secondReporter);
        context.listeners().notify(l -> l.memberDeclaredDead(dead, true));
        replace(member, dead, true);
    }

    /**
     * Marks a suspect as unresponsive, so that callers prefer other instances. Does nothing if the
     * suspicion has already ended.
     */
    public void markUnresponsive(TrackedMember suspect, Suspicion suspicion) {
        if (suspect.suspicion == suspicion && !suspicion.isCredible) {
            members.update(suspect, null, false, () -> suspicion.isCredible = true);
        }
    }

    /** Records that the gossip port at an address has accepted or refused a connection, so no firewall drops its packets. */
    public void portAnswered(Address address) {
        TrackedMember member = members.get(address);
        if (member != null && member.isSilent()) {
            members.update(member, null, false, () -> member.hasPortAnswered = true);
        }
    }

    /**
     * Declares a suspect dead if it refused the TCP connections of two nodes (one in a cluster of
     * two), which shows that its process has ended. Returns whether it was declared dead.
     */
    public boolean declareDeadIfProven(TrackedMember suspect, Suspicion suspicion) {
        List<NodeId> reporters = suspicion.refusedReporters();
        int needed = members.clusterSize() <= 2 ? 1 : Suspicion.REFUSALS_FOR_PROOF;
        if (reporters.size() < needed) {
            return false;
        }
        NodeId second = reporters.size() > 1 ? reporters.get(1) : null;
        declareDead(suspect, reporters.get(0), FailureEvidence.CONNECTION_REFUSED, second);
        return true;
    }

    /** Forgets all other members. Their addresses are kept, to find the cluster again. */
    public void forgetAll() {
        for (TrackedMember member : List.copyOf(members.all())) {
            if (member != members.self()) {
                forget(member);
            }
        }
    }

    private void add(Rumor.StatusRumor rumor, boolean mustGossip) {
        if (rumor.ageSeconds() >= config.get(FORGET_AFTER).toSeconds()) {
            return; // the rumor has expired and must not circulate forever
        }
        if (members.isFull() && !forgetOneDead()) {
            reject(rumor, DropReason.CAPACITY);
            return;
        }
        notifyIfDead(rumor);
        TrackedMember member = new TrackedMember(rumor.about(), rumor.status(), rumor.incarnation());
        startStatus(member, rumor, config.nanos(FORGET_AFTER));
        lastChangeNanos = context.now();
        members.add(member, rumor, mustGossip && isWorthGossiping(rumor));
    }

    private void replace(TrackedMember member, Rumor.StatusRumor rumor, boolean mustGossip) {

        // Always gossip that a suspect has turned out to be alive. This node may have spread the
        // suspicion to members that the suspect itself cannot reach.
        boolean isRefutation = member.suspicion != null && rumor.status() == MemberStatus.ALIVE;
        lastChangeNanos = context.now();
        members.update(member, rumor, (mustGossip || isRefutation) && isWorthGossiping(rumor), () -> {
            endStatus(member);
            if (!member.id.equals(rumor.about())) {
                member.restart(rumor.about());
            }
            member.hasPortAnswered &= rumor.status() != MemberStatus.ALIVE;
            member.status = rumor.status();
            member.incarnation = rumor.incarnation();
            // A member is removed from the list after it has been dead for forgetAfter. The
            // rumor says how long ago the member died. Cap that time, so that the member is
            // not removed at once, which would let an outdated ALIVE rumor add it again.
            startStatus(member, rumor, config.nanos(FORGET_AFTER) / 2);
        });
    }

    private void notifyIfDead(Rumor.StatusRumor received) {
        if (received instanceof Rumor.Dead dead) {
            context.listeners().notify(l -> l.memberDeclaredDead(dead, false));
        }
    }

    /**
     * Records that a further node suspects the member, and gossips that report. The more nodes
     * suspect a member, the sooner it is declared dead.
     */
    private void confirm(TrackedMember member, Rumor.Suspect report) {
        if (member.suspicion != null && member.suspicion.confirm(report)) {
            members.update(member, report, true, () -> {});
        }
    }

    private void startStatus(TrackedMember member, Rumor.StatusRumor rumor, long maxAgeNanos) {
        if (rumor instanceof Rumor.Suspect report) {
            int others = members.live().size() - (member.liveIndex >= 0 ? 1 : 0);
            member.suspicion = new Suspicion(context.config(), others, report, context.now());
        }
        if (!member.isLive()) {
            member.death = rumor instanceof Rumor.Dead dead ? dead : null;
            long maxAgeSeconds = maxAgeNanos / NANOS_PER_SECOND;
            long ageNanos = Math.min(rumor.ageSeconds(), maxAgeSeconds) * NANOS_PER_SECOND;
            member.diedOrLeftNanos = context.now() - ageNanos;
            long memoryNanos =
                    isIrrefutable(rumor) ? IRREFUTABLE_SECONDS * NANOS_PER_SECOND : config.nanos(FORGET_AFTER);
            member.forgetTimer = context.timers().schedule(memoryNanos - ageNanos, () -> forget(member));
        }
    }

    private void endStatus(TrackedMember member) {
        if (member.suspicion != null) {
            member.suspicion.timer.cancel();
        }
        if (member.forgetTimer != null) {
            member.forgetTimer.cancel();
        }

        member.suspicion = null;
        member.death = null;
    }

    /**
     * Returns whether a status rumor should be passed on to other nodes. Rumors with incarnation 0
     * are not passed on, because this node creates them only to add an unknown sender to its own
     * member list. Neither are forged rumors that the affected member could never refute.
     */
    private static boolean isWorthGossiping(Rumor.StatusRumor rumor) {
        return rumor.incarnation() > 0 && !isIrrefutable(rumor);
    }

    private static boolean isIrrefutable(Rumor.StatusRumor rumor) {
        return !LocalMember.canBeExceeded(rumor.about().generation());
    }

    /**
     * Makes room by removing a DEAD or LEFT member that never answered this node and so may be
     * fake. Returns false if there is none.
     */
    private boolean forgetOneDead() {
        if (members.all().size() == members.clusterSize()) {
            return false; // all members are live, so skip the scan below
        }
        members.all().stream()
                .filter(member -> !member.isLive() && !member.contact().hasAnswered)
                .filter(member -> member != members.self())
                .findFirst()
                .ifPresent(this::forget);
        return !members.isFull();
    }

    private void forget(TrackedMember member) {
        members.remove(member); // must run before endStatus, so that listeners get the last status
        endStatus(member);
    }

    private void reject(Rumor rumor, DropReason reason) {
        context.reject(rumor.about().address(), reason);
    }
}
