package io.gossipdiscovery.swim.sync;

import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.swim.gossip.PacketSender;
import io.gossipdiscovery.swim.membership.MemberList;
import io.gossipdiscovery.swim.membership.MemberState;
import io.gossipdiscovery.swim.runtime.SwimContext;
import io.gossipdiscovery.swim.runtime.Timers.Timer;

import org.jspecify.annotations.Nullable;

/**
 * Decides when to sync the member list after this node joins, or while many nodes start.
 *
 * <p>Seeds learn of new members first, so this node periodically pings a seed for the hash of its
 * member list. While many nodes start, it waits for a stable hash to avoid repeated syncs.
 */
final class CatchUp {
    /** Number of pings to a seed per sync interval, in a small cluster. */
    private static final int ROUNDS_PER_INTERVAL = 8;

    /** Above this cluster size, each node pings the seed less often to limit the seed's load. */
    private static final int SMALL_CLUSTER = 128;

    /** Maximum number of pings to a seed after this node joins or a burst of joins ends. */
    private static final int MAX_ROUNDS = 80;

    /** Maximum number of further pings to a seed once a peer reports the same member list. */
    private static final int LAST_ROUNDS = 8;

    /** Maximum times in a row a sync is postponed because the seed's member list changed. */
    private static final int MAX_CHANGES = 5;

    /** Each unanswered ping doubles the pause between pings, at most this many times. */
    private static final int MAX_BACKOFF = 3;

    private final SwimContext context;
    private final MemberList members;
    private final PacketSender sender;
    private final Joiner joiner;
    private final Timer round = new Timer();
    private int roundsLeft;
    private int backoff;

    /** The member that was pinged last, or null once it has replied. */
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

    /** Starts pinging a seed periodically, or resets the number of remaining pings. */
    void start() {
        roundsLeft = MAX_ROUNDS;
        if (!round.isSet()) {
            scheduleRound();
        }
    }

    /** Records the member list hash that a peer sent. Returns whether to sync with it now. */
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
