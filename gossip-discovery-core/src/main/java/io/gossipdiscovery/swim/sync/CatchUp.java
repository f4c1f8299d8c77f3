package io.gossipdiscovery.swim.sync;

import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.swim.gossip.PacketSender;
import io.gossipdiscovery.swim.membership.MemberList;
import io.gossipdiscovery.swim.membership.MemberState;
import io.gossipdiscovery.swim.runtime.SwimContext;
import io.gossipdiscovery.swim.runtime.Timers.Timer;

import org.jspecify.annotations.Nullable;

/**
 * Completes the member list after this node joins, or while many nodes start.
 *
 * <p>This node periodically asks a seed for the hash of the seed's member list. A different hash
 * triggers a sync. While many nodes start, the sync waits until the hash stops changing.
 */
final class CatchUp {
    /**
     * How often a new node compares its member list with a seed's, per {@code sync.interval}. Large
     * clusters compare less often, to limit the seed's load.
     */
    private static final int ROUNDS_PER_INTERVAL = 8;

    /**
     * After joining, each node repeatedly pings a seed to compare member lists. Above this cluster
     * size, the pause between pings grows with the cluster, to limit the seed's load.
     */
    private static final int SMALL_CLUSTER = 128;

    /**
     * After this node joins, or a burst of joins ends, it pings a seed repeatedly to find out
     * whether it has missed any members. This is the maximum number of those pings.
     */
    private static final int MAX_ROUNDS = 80;

    /**
     * Number of further pings to a seed after this node's member list has matched a peer's. They
     * find nodes that joined a moment later.
     */
    private static final int LAST_ROUNDS = 8;

    /**
     * While many nodes are joining, this node postpones syncing until the seed's member list stops
     * changing. After this many postponements in a row, it syncs anyway.
     */
    private static final int MAX_POSTPONEMENTS = 5;

    /**
     * After joining, this node pings a seed repeatedly to compare their member lists. Each
     * unanswered ping doubles the pause before the next one, at most this many times.
     */
    private static final int MAX_BACKOFF = 3;

    private final SwimContext context;
    private final MemberList members;
    private final PacketSender sender;
    private final Joiner joiner;
    private final Timer round = new Timer();
    private int roundsLeft;
    private int backoff;

    /**
     * The member that was last pinged for the hash of its member list, or null once it has replied.
     */
    private @Nullable NodeId asked;

    private long lastHash;
    private int postponements;

    CatchUp(SwimContext context, MemberList members, PacketSender sender, Joiner joiner) {
        this.context = context;
        this.members = members;
        this.sender = sender;
        this.joiner = joiner;
    }

    boolean isRunning() {
        return roundsLeft > 0;
    }

    /**
     * Starts pinging a seed periodically, to find out whether its member list differs from this
     * node's. The number of pings is limited, and calling this method again restarts the count.
     */
    void start() {
        roundsLeft = MAX_ROUNDS;
        if (!round.isSet()) {
            scheduleRound();
        }
    }

    /**
     * Returns whether to sync with a peer that has sent the hash of its member list. True if this
     * class asked for the hash and it differs from this node's. While many nodes start, a hash that
     * is still changing is ignored a few times.
     */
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
                !areEqual
                        && members.isGrowing()
                        && viewHash != lastHash
                        && postponements < MAX_POSTPONEMENTS;
        postponements = mustWait ? postponements + 1 : 0;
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
