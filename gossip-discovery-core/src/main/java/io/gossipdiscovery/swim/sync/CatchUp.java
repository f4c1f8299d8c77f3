package io.gossipdiscovery.swim.sync;

import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.swim.gossip.PacketSender;
import io.gossipdiscovery.swim.membership.MemberList;
import io.gossipdiscovery.swim.membership.MemberState;
import io.gossipdiscovery.swim.runtime.SwimContext;
import io.gossipdiscovery.swim.runtime.Timers.Timer;

import org.jspecify.annotations.Nullable;

/**
 * Decides when to sync while this node is new, or while many nodes start.
 *
 * <p>A seed is the first to know each new member, so each round pings a seed. The reply has the
 * hash of its view. This node syncs when that hash has stopped changing. One late sync costs far
 * less than many early ones.
 */
final class CatchUp {
    /** Number of rounds in one sync interval, in a small cluster. */
    private static final int ROUNDS_PER_INTERVAL = 8;

    /** Above this cluster size, rounds become less frequent to keep the seed's load constant. */
    private static final int SMALL_CLUSTER = 128;

    /**
     * Maximum number of rounds after this node has joined, or after the cluster has stopped
     * growing.
     */
    private static final int MAX_ROUNDS = 80;

    /** Maximum number of rounds after view hashes match, in case more nodes are starting. */
    private static final int LAST_ROUNDS = 8;

    /**
     * Maximum number of consecutive hash changes that postpone a sync. Then this node syncs anyway.
     */
    private static final int MAX_CHANGES = 5;

    /** Maximum number of doublings of the pause between rounds, one per unanswered round. */
    private static final int MAX_BACKOFF = 3;

    private final SwimContext context;
    private final MemberList members;
    private final PacketSender sender;
    private final Joiner joiner;
    private final Timer round = new Timer();
    private int roundsLeft;
    private int backoff;

    /** The member pinged in the last round, or null once that member has replied. */
    private @Nullable NodeId asked;

    private long lastHash;
    private int changes;

    CatchUp(SwimContext context, MemberList members, PacketSender sender, Joiner joiner) {
        this.context = context;
        this.members = members;
        this.sender = sender;
        this.joiner = joiner;
    }

    boolean isRunning() {
        return roundsLeft > 0;
    }

    /** Starts the rounds, or extends them. */
    void start() {
        roundsLeft = MAX_ROUNDS;
        if (!round.isSet()) {
            scheduleRound();
        }
    }

    /** Records the hash of a member's view. Returns whether to sync with this member now. */
    boolean hashReceived(NodeId node, long viewHash) {
        boolean areEqual = viewHash == members.viewHash();

        if (areEqual) {
            roundsLeft = Math.min(roundsLeft, LAST_ROUNDS);
        }
        if (!node.equals(asked)) {
            return false;
        }
        asked = null;
        boolean mustWait =
                !areEqual && members.isGrowing() && viewHash != lastHash && changes < MAX_CHANGES;
        changes = mustWait ? changes + 1 : 0;
        lastHash = viewHash;
        return !areEqual && !mustWait;
    }

    private void scheduleRound() {
        long pauseNanos =
                (context.config().sync().intervalNanos() << backoff) / ROUNDS_PER_INTERVAL;
        pauseNanos =
                pauseNanos
                        * Math.max(SMALL_CLUSTER, ViewDigest.metadataCount(members))
                        / SMALL_CLUSTER;
        context.timers().set(round, context.withJitter(pauseNanos), this::round);
    }

    private void round() {
        if (!isRunning() || !members.self().isLive()) {
            return;
        }
        backoff = asked == null ? 0 : Math.min(backoff + 1, MAX_BACKOFF);
        scheduleRound();
        if (members.live().isEmpty()) {
            return;
        }
        roundsLeft--;
        MemberState any = members.sample(1, member -> true).get(0);
        // After several rounds without a reply, try a random member: the seed may be unreachable.
        MemberState partner = backoff == MAX_BACKOFF ? any : joiner.firstLiveSeed().orElse(any);
        asked = partner.id();
        sender.askForHeldVersion(partner, false); // a missing reply raises no suspicion
    }
}
