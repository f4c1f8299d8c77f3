package io.gossipdiscovery.internal.swim.sync;

import static io.gossipdiscovery.internal.config.Setting.SYNC_INTERVAL;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Completes the member list after this node joins, or while many nodes start.
 *
 * <p>This node periodically asks a seed for the hash of the seed's member list. A different hash
 * triggers a sync. While many nodes start, the sync waits until the hash stops changing.
 */
final class MemberListCatchUp {
    /**
     * The number of times per {@code sync.interval} that a newly joined node compares its member
     * list with a seed's. In a large cluster it does so less often, to limit the seed's load.
     */
    private static final int ROUNDS_PER_INTERVAL = 8;

    /**
     * After joining, each node repeatedly pings a seed to compare member lists. Above this cluster
     * size, the pause between pings grows with the cluster, to limit the seed's load.
     */
    private static final int SMALL_CLUSTER = 128;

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
    private int backoff;

    /**
     * The member that was last pinged for the hash of its member list, or null once it has replied.
     */
    private @Nullable NodeId asked;

    private long lastHash;
    private int postponements;

    MemberListCatchUp(SwimContext context, MemberList members, PacketSender sender, Joiner joiner) {
        this.context = context;
        this.members = members;
        this.sender = sender;
        this.joiner = joiner;
    }

    /**
     * Starts pinging a seed periodically, to find out whether its member list differs from this
     * node's. The number of pings is limited, and calling this method again restarts the count.
     */
    void start() {
        members.join().startCatchUp();
        if (!round.isSet()) {
            scheduleRound();
        }
    }

    /**
     * Compares the hash of a peer's member list with this node's, and returns whether to sync with
     * that peer now. Only the peer that was last pinged for its hash is considered.
     *
     * <p>Different hashes normally call for a sync. While many nodes are joining, the sync is
     * postponed until the peer's hash stops changing, but at most {@link #MAX_POSTPONEMENTS} times.
     */
    boolean hashReceived(NodeId node, long viewHash) {
        boolean areEqual = viewHash == members.viewHash();
        if (!node.equals(asked)) {
            return false;
        }
        asked = null;
        boolean mustWait =
                !areEqual && members.join().isGrowing() && viewHash != lastHash && postponements < MAX_POSTPONEMENTS;
        postponements = mustWait ? postponements + 1 : 0;
        lastHash = viewHash;
        return !areEqual && !mustWait;
    }

    private void scheduleRound() {
        long pauseNanos = (context.config().nanos(SYNC_INTERVAL) << backoff) / ROUNDS_PER_INTERVAL;
        pauseNanos = pauseNanos * Math.max(SMALL_CLUSTER, ViewDigest.metadataCount(members)) / SMALL_CLUSTER;
        context.timers()
                .set(
                        round,
                        context.withJitter(Math.max(pauseNanos, context.timers().busyNanos())),
                        this::round);
    }

    private void round() {
        if (!members.join().isCatchingUp() || !members.self().isLive()) {
            return;
        }
        backoff = asked == null ? 0 : Math.min(backoff + 1, MAX_BACKOFF);
        scheduleRound();
        if (members.live().isEmpty()) {
            return;
        }
        members.join().catchUpPingSent();
        TrackedMember any = members.sample(1, member -> true).get(0);
        // Leave a seed alone that has not replied. It is unreachable, or busy with other new nodes.
        TrackedMember partner = backoff > 0 ? any : joiner.firstLiveSeed().orElse(any);
        asked = partner.id();
        sender.pingWithoutProbe(partner, false);
    }
}
