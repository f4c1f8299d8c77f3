package io.gossipdiscovery.swim.gossip;

import io.gossipdiscovery.config.DisseminationConfig;
import io.gossipdiscovery.config.DisseminationMode;
import io.gossipdiscovery.model.FailureEvidence;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.swim.membership.MemberChange;
import io.gossipdiscovery.swim.membership.MemberList;
import io.gossipdiscovery.swim.membership.MemberState;
import io.gossipdiscovery.swim.message.Message;
import io.gossipdiscovery.swim.message.Rumor;
import io.gossipdiscovery.swim.message.RumorCodec;
import io.gossipdiscovery.swim.message.TransportKind;
import io.gossipdiscovery.swim.runtime.SwimContext;
import io.gossipdiscovery.swim.runtime.Timers.Timer;

import java.util.List;

/**
 * Spreads new rumors (news) in rounds. Without news, there are no rounds. What happens in a round
 * depends on the mode:
 *
 * <ul>
 *   <li>Push sends the news to some random members, until it was sent often enough.
 *   <li>Push-pull also asks one of them for news.
 *   <li>Pull only asks one member for news, until its member list is equal to that of this node.
 * </ul>
 *
 * <p>Except in pull mode, this node's own news also goes to many members at once.
 */
public final class Gossiper {
    /**
     * Maximum number of members that get this node's own news directly. In larger clusters, half
     * this number get it directly and gossip it to the rest.
     */
    static final int MAX_DIRECT = 128;

    /** Number of packets in each round of leave messages. */
    private static final int LEAVE_PACKETS = 64;

    /** Enough rounds to send the leave message twice to each receiver. */
    private static final int LEAVE_ROUNDS = 2 * MAX_DIRECT / LEAVE_PACKETS;

    private final SwimContext context;
    private final DisseminationConfig config;
    private final MemberList members;
    private final PacketSender sender;
    private final Timer round = new Timer();
    private boolean isLeaving;

    /** Whether the last view hash received differed from this node's hash. */
    private boolean hasDifferentView;

    /**
     * Whether a peer's view hash has ever matched this node's. Until then, the node skips {@link
     * #announce}, so that nodes starting together do not flood each other.
     */
    private boolean hasJoined;

    /**
     * Whether this node's own refutation is queued. If so, the next round ignores the byte limit.
     */
    private boolean isUrgent;

    public Gossiper(SwimContext context, MemberList members, PacketSender sender) {
        this.context = context;
        this.config = context.config().dissemination();
        this.members = members;
        this.sender = sender;
    }

    /** Spreads the rumor that caused the change, if it is news. */
    public void memberChanged(MemberChange change) {
        if (!change.mustGossip() || change.cause() == null || isLeaving) {
            return;
        }
        boolean isSelf = change.member() == members.self();
        boolean isJoining =
                members.live().isEmpty() || members.isGrowing() && !(isSelf && hasJoined);
        if (isJoining && isArrival(change)) {
            return; // new members spread by sync, which sends far fewer copies than gossip
        }
        if (isSelf && change.cause() instanceof Rumor.Left left) {
            leave(left);
            return;
        }
        isUrgent |= isSelf && change.isRefutation();
        Rumor news =
                change.cause() instanceof Rumor.Metadata metadata
                        ? sender.fitUdp(metadata)
                        : change.cause();
        sender.queue().add(news);
        if (config.mode() != DisseminationMode.PULL) {
            startRoundWithin(config.eagerDelayNanos());
            boolean isWithinLimit = news instanceof Rumor.StatusRumor || sender.waitNanos() == 0;
            if (hasJoined && isWithinLimit && (isSelf || isProof(news))) {
                announce(news);
            } else if (news instanceof Rumor.Suspect && isReportedHere(news)) {
                sender.sendGossip(change.member().id()); // so the suspect can refute at once
            }
        }
    }

    /** Whether the change is a newly started process or a member's first instances. */
    private static boolean isArrival(MemberChange change) {
        Member before = change.before();
        return change.cause() instanceof Rumor.Metadata
                ? before == null || before.instances().isEmpty()
                : change.cause() instanceof Rumor.Alive alive && alive.incarnation() == 1;
    }

    /** Whether the rumor is this node's own report of a refused connection. */
    private boolean isProof(Rumor news) {
        return isReportedHere(news)
                && ((Rumor.StatusRumor) news).evidence() == FailureEvidence.CONNECTION_REFUSED;
    }

    private boolean isReportedHere(Rumor news) {
        return news instanceof Rumor.StatusRumor status
                && members.self().id().equals(status.reporter());
    }

    /**
     * Sends a rumor directly to many members. A rumor sent to all members is not forwarded, so this
     * node sends it twice in case of packet loss. If the fan-out covers all members, the next
     * gossip round sends the second copy.
     */
    private void announce(Rumor news) {
        boolean isComplete = members.live().size() <= MAX_DIRECT;
        List<MemberState> receivers =
                members.sample(isComplete ? MAX_DIRECT : MAX_DIRECT / 2, any -> true);
        Message message = isComplete ? new Message.Announcement() : new Message.Gossip();
        send(receivers, message, news);
        if (isComplete && receivers.size() > config.fanOut()) {
            context.timers()
                    .schedule(config.eagerDelayNanos(), () -> send(receivers, message, news));
        }
    }

    private void send(List<MemberState> receivers, Message message, Rumor news) {
        List<byte[]> rumors = List.of(RumorCodec.encode(news));
        for (MemberState member : receivers) {
            sender.sendRumors(TransportKind.UDP, member.id(), message, rumors, 1);
        }
    }

    /**
     * Compares another node's {@link MemberList#viewHash} with this node's. In pull mode, starts
     * asking for news if they differ.
     */
    public void compareViews(long viewHash) {
        hasDifferentView = viewHash != members.viewHash();
        hasJoined |= !hasDifferentView;
        if (hasDifferentView && config.mode() == DisseminationMode.PULL && !isLeaving) {
            startRoundWithin(config.intervalNanos());
        }
    }

    private void leave(Rumor.Left left) {
        isLeaving = true;
        round.cancel();
        sender.queue().clear();
        sender.queue().add(left); // also piggyback the leave message on replies
        List<MemberState> receivers = members.sample(MAX_DIRECT, any -> true);
        context.timers().schedule(0, () -> leaveRound(receivers, 0));
    }

    /**
     * Sends the leave message to the next receivers. Gossip alone may miss a few members, and a
     * node that has stopped cannot repeat the message.
     */
    private void leaveRound(List<MemberState> receivers, int round) {
        if (round == LEAVE_ROUNDS || receivers.isEmpty()) {
            context.listeners().notify(l -> l.leaveCompleted());
            return;
        }
        long delayNanos = round < LEAVE_ROUNDS - 1 ? config.eagerDelayNanos() : 0;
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
            startRoundWithin(Math.max(waitNanos, config.intervalNanos()));
            return;
        }
        isUrgent = false;
        startRoundWithin(config.intervalNanos()); // before sending, which may throw
        boolean isPullOnly = config.mode() == DisseminationMode.PULL;
        boolean mustPull = config.mode() != DisseminationMode.PUSH;
        for (MemberState member : members.sample(isPullOnly ? 1 : config.fanOut(), any -> true)) {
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
