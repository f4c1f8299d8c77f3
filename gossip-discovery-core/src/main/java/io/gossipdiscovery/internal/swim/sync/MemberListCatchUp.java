package io.gossipdiscovery.internal.swim.sync;

import static io.gossipdiscovery.internal.config.Setting.SYNC_INTERVAL;

import io.gossipdiscovery.internal.swim.gossip.PacketSender;
import io.gossipdiscovery.internal.swim.gossip.ProtocolPart;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Completes the member list after this node joins, or while many nodes start.
 *
 * <p>This node polls a seed for the hash of the seed's member list. A different hash triggers a sync. While many
 * nodes start, the sync waits until the hash stops changing.
 *
 * <p>The seed is the bottleneck of such a start, so its replies pace the polling: the pause before the next ping
 * begins only when the seed has answered the previous ping or sync.
 *
 * <p>The seed refers nobody to other members, because they know less than it does.
 */
final class MemberListCatchUp extends ProtocolPart {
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
     * A process that is short of CPU time polls less often, but pauses at most this long for each member that it knows.
     * Every JVM is busy while it starts, and the polling of a small cluster costs too little to wait seconds for that.
     */
    private static final long MAX_BUSY_NANOS_PER_MEMBER = 5_000_000L;

    private final Joiner joiner;
    private final Timer round = new Timer();

    /**
     * The member that was last pinged for the hash of its member list, or null once it has replied.
     */
    private @Nullable NodeId asked;

    private long lastHash;
    private int postponements;

    MemberListCatchUp(SwimContext context, MemberList members, PacketSender sender, Joiner joiner) {
        super(context, members, sender);
        this.joiner = joiner;
    }

    /**
     * Starts pinging a seed periodically, to find out whether its member list differs from this
     * node's. The number of pings is limited, and calling this method again restarts the count.
     */
    void start() {
        members.join().startCatchUp();
        if (!round.isSet()) {
            startRoundIn(pauseNanos());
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

        boolean mustSync = !areEqual && !mustWait;
        startRoundIn(mustSync ? replyTimeoutNanos() : pauseNanos());
        return mustSync;
    }

    /** Resumes the polling, which pauses while a sync waits for its reply. */
    void syncAnswered() {
        if (round.isSet() && asked == null) {
            startRoundIn(pauseNanos());
        }
    }

    private long pauseNanos() {
        int size = ViewDigest.metadataCount(members);
        long usualNanos =
                config.nanos(SYNC_INTERVAL) / ROUNDS_PER_INTERVAL * Math.max(SMALL_CLUSTER, size) / SMALL_CLUSTER;
        return Math.max(usualNanos, Math.min(context.timers().busyNanos(), size * MAX_BUSY_NANOS_PER_MEMBER));
    }

    private long replyTimeoutNanos() {
        return pauseNanos()
                + Math.max(config.nanos(SYNC_INTERVAL), context.timers().busyNanos());
    }

    private void startRoundIn(long nanos) {
        context.timers().set(round, context.withJitter(nanos), this::round);
    }

    private void round() {
        if (!members.join().isCatchingUp() || !members.self().isLive()) {
            return;
        }
        if (members.live().isEmpty()) {
            startRoundIn(pauseNanos());
            return;
        }
        startRoundIn(replyTimeoutNanos());
        members.join().catchUpPingSent();
        TrackedMember any = members.sample(1, member -> true).get(0);
        // Leave a seed alone that has not replied. It is unreachable, or busy with other new nodes.
        TrackedMember partner = asked != null ? any : joiner.firstLiveSeed().orElse(any);
        asked = partner.id();
        sender.pingWithoutProbe(partner, false);
    }
}
