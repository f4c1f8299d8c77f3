package io.gossipdiscovery.internal.swim.gossip;

import static io.gossipdiscovery.internal.config.Setting.DISSEMINATION_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.DISSEMINATION_MODE;
import static io.gossipdiscovery.internal.config.Setting.EAGER_DELAY;
import static io.gossipdiscovery.internal.config.Setting.FAN_OUT;

import io.gossipdiscovery.config.DisseminationMode;
import io.gossipdiscovery.internal.swim.membership.JoinProgress;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.message.RumorCodec;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Spreads new rumors at regular intervals, and is idle when there are none. What happens in each
 * interval (a round) depends on the mode:
 *
 * <ul>
 *   <li>Push sends the rumors to random members, a limited number of times each.
 *   <li>Push-pull also asks one of those members for its rumors.
 *   <li>Pull asks one random member for rumors, until the member lists match.
 * </ul>
 *
 * <p>Except in pull mode, rumors about this node are also sent directly to many members.
 */
public final class Gossiper extends ProtocolPart {
    /**
     * Up to this many peers, a node sends updates about itself directly to all of them. In a larger
     * cluster, it tells only some peers, and gossip reaches the rest.
     */
    static final int MAX_DIRECT = 128;

    /** Maximum number of leave messages sent in one batch. */
    private static final int LEAVE_PACKETS = 64;

    /**
     * The number of batches of leave messages that a leaving node sends. This is enough to send the
     * message to each of up to {@link #MAX_DIRECT} members twice, in case a packet is lost.
     */
    private static final int LEAVE_ROUNDS = 2 * MAX_DIRECT / LEAVE_PACKETS;

    private final Timer round = new Timer();
    private boolean isLeaving;

    /** Whether the last member list hash received from a peer differed from this node's. */
    private boolean hasDifferentView;

    /** Whether this node is refuting a suspicion, so its next gossip skips the rate limit. */
    private boolean isUrgent;

    public Gossiper(SwimContext context, MemberList members, PacketSender sender) {
        super(context, members, sender);
    }

    /** Gossips the rumor that caused a member change, if the change is marked for gossip. */
    public void memberChanged(MemberChange change) {
        if (!change.mustGossip() || change.cause() == null || isLeaving) {
            return;
        }
        boolean isSelf = change.member() == members.self();
        // Until this node has joined, it only gossips its updates instead of sending them directly
        // to all members, so that nodes that start together do not flood each other.
        boolean hasJoined = members.join().state() == JoinProgress.State.JOINED;
        if (members.join().isGrowing() && isArrival(change) && !(isSelf && hasJoined)) {
            return; // in a burst of joins, syncs spread new members more cheaply than gossip
        }
        if (isSelf && change.cause() instanceof Rumor.Left left) {
            leave(left);
            return;
        }
        isUrgent |= isSelf && change.isRefutation();
        Rumor news = change.cause() instanceof Rumor.MetadataVersion
                        && change.member().metadata() != null
                ? sender.metadataForUdp(change.member(), versionBefore(change))
                : change.cause();
        sender.queue().add(news);
        if (config.get(DISSEMINATION_MODE) != DisseminationMode.PULL) {
            startRoundWithin(config.nanos(EAGER_DELAY));
            // The rate limit applies only to rumors that carry metadata. A rumor with just a
            // version number is too small to matter.
            boolean isWithinLimit = RumorCodec.metadataBytes(news) == 0 || sender.waitNanos() == 0;
            if (hasJoined && isWithinLimit && (isSelf || isOwnRefusalReport(news))) {
                announce(news);
            } else if (news instanceof Rumor.Suspect && isReportedHere(news)) {
                // Let the suspect say that it is alive.
                sender.sendGossip(change.member().id());
            }
        }
    }

    private static long versionBefore(MemberChange change) {
        MemberMetadata before = metadataBefore(change);
        return before == null ? 0 : before.version();
    }

    private static @Nullable MemberMetadata metadataBefore(MemberChange change) {
        return change.before() == null ? null : change.before().metadata();
    }

    /**
     * Returns whether the change is part of a member's startup: the member either appears for the
     * first time or announces its first records of use.
     */
    private boolean isArrival(MemberChange change) {
        MemberMetadata before = metadataBefore(change);
        return change.cause() instanceof Rumor.MetadataVersion
                ? before == null || context.hints().isStarting(before)
                : change.cause() instanceof Rumor.Alive alive && alive.incarnation() == 1;
    }

    /**
     * Returns whether the rumor is this node's own report that a member refused a TCP connection.
     * That is strong evidence of a crash, so it may be sent directly to members as well as
     * gossiped.
     */
    private boolean isOwnRefusalReport(Rumor news) {
        return isReportedHere(news) && ((Rumor.StatusRumor) news).evidence() == FailureEvidence.CONNECTION_REFUSED;
    }

    private boolean isReportedHere(Rumor news) {
        return news instanceof Rumor.StatusRumor status && members.self().id().equals(status.reporter());
    }

    /**
     * Sends a rumor directly to all members, or to a random subset in a large cluster. Receivers do
     * not forward a rumor that went to all members, so it is sent twice in case of packet loss.
     */
    private void announce(Rumor news) {
        boolean isComplete = members.live().size() <= MAX_DIRECT;
        List<TrackedMember> receivers = members.sample(isComplete ? MAX_DIRECT : MAX_DIRECT / 2, any -> true);
        Message message = isComplete ? new Message.Announcement() : new Message.Gossip();
        send(receivers, message, news);
        if (isComplete && receivers.size() > config.get(FAN_OUT)) {
            context.timers().schedule(config.nanos(EAGER_DELAY), () -> send(receivers, message, news));
        }
    }

    private void send(List<TrackedMember> receivers, Message message, Rumor news) {
        List<byte[]> rumors = List.of(RumorCodec.encode(news));
        for (TrackedMember member : receivers) {
            sender.sendRumors(TransportKind.UDP, member.id(), message, rumors, 1);
        }
    }

    /**
     * Compares a peer's member list hash with this node's. In pull mode, a difference makes this
     * node start requesting updates from peers.
     */
    public void peerHashReceived(long viewHash) {
        hasDifferentView = viewHash != members.viewHash();
        if (hasDifferentView && config.get(DISSEMINATION_MODE) == DisseminationMode.PULL && !isLeaving) {
            startRoundWithin(config.nanos(DISSEMINATION_INTERVAL));
        }
    }

    private void leave(Rumor.Left left) {
        isLeaving = true;
        round.cancel();
        sender.queue().clear();
        sender.queue().add(left); // also piggyback the leave message on replies
        List<TrackedMember> receivers = members.sample(MAX_DIRECT, any -> true);
        context.timers().schedule(0, () -> leaveRound(receivers, 0));
    }

    /** Sends the leave message directly to the next batch of members, as gossip may miss some. */
    private void leaveRound(List<TrackedMember> receivers, int round) {
        if (round == LEAVE_ROUNDS || receivers.isEmpty()) {
            context.listeners().notify(l -> l.leaveCompleted());
            return;
        }
        long delayNanos = round < LEAVE_ROUNDS - 1 ? config.nanos(EAGER_DELAY) : 0;
        context.timers().schedule(delayNanos, () -> leaveRound(receivers, round + 1));
        for (int i = 0; i < Math.min(LEAVE_PACKETS, receivers.size()); i++) {
            int next = (round * LEAVE_PACKETS + i) % receivers.size();
            sender.sendOwnStatus(receivers.get(next).id());
        }
    }

    private void startRoundWithin(long delayNanos) {
        long busyNanos = isUrgent ? 0 : context.timers().busyNanos();
        context.timers().setWithin(round, Math.max(delayNanos, busyNanos), this::round);
    }

    private void round() {
        long waitNanos = isUrgent ? 0 : sender.waitNanos();
        if (waitNanos > 0) {
            context.listeners().notify(l -> l.gossipThrottled());
            startRoundWithin(Math.max(waitNanos, config.nanos(DISSEMINATION_INTERVAL)));
            return;
        }
        isUrgent = false;
        // Schedule the next round first, because sending may throw.
        startRoundWithin(config.nanos(DISSEMINATION_INTERVAL));
        boolean isPullOnly = config.get(DISSEMINATION_MODE) == DisseminationMode.PULL;
        boolean mustPull = config.get(DISSEMINATION_MODE) != DisseminationMode.PUSH;
        for (TrackedMember member : members.sample(isPullOnly ? 1 : config.get(FAN_OUT), any -> true)) {
            if (mustPull) {
                Message pull = new Message.Pull(members.viewHash());
                sender.send(TransportKind.UDP, member.id(), pull); // carries rumors, too
                mustPull = false;
            } else {
                sender.sendGossip(member.id());
            }
        }
        if (members.live().isEmpty()) {
            sender.queue().clear(); // members that join later get everything by sync
        }
        if (isPullOnly ? !hasDifferentView : sender.queue().isEmpty()) {
            round.cancel();
        }
    }
}
