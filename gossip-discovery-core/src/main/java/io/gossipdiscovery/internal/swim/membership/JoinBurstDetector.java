package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.runtime.TokenBucket;

/**
 * Detects when many members join in a short time, during which the cluster counts as "growing". The
 * protocol then reduces load: it does not gossip about new members, and delays opening the TCP
 * connections that detect crashes. A node that joins a large cluster also sees it as growing,
 * because it learns of all members at once.
 */
final class JoinBurstDetector {
    /** More joins per second than this make {@link #isGrowing} true, unless the cluster is large. */
    private static final int ARRIVALS_PER_SECOND = 10;

    /** Minimum time for which {@link #isGrowing} stays true after a burst of joins. */
    private static final long MIN_NANOS = 3_000_000_000L;

    /**
     * In a larger cluster, {@link #isGrowing} stays true for longer after a burst of joins. This is
     * the additional time per member.
     */
    private static final long NANOS_PER_MEMBER = 10_000_000L;

    /** Maximum time for which the protocol reduces load after a burst of joins. */
    private static final long MAX_NANOS = 30_000_000_000L;

    private final Timers timers;
    private final TokenBucket arrivals;
    private long endNanos;

    JoinBurstDetector(Timers timers) {
        this.timers = timers;
        this.arrivals = new TokenBucket(timers, ARRIVALS_PER_SECOND, ARRIVALS_PER_SECOND, 0);
    }

    /** Records a join. Called when this node first receives a member's metadata. */
    void memberArrived(int clusterSize) {
        // If starts do not ask all members, they rely on gossip. A burst is then a tenth of the cluster in a second.
        // This applies from half that size on, because a rollout may shrink the cluster first.
        double weight = Limits.fractionToConfirm(2L * clusterSize) < 1 ? 10.0 * ARRIVALS_PER_SECOND / clusterSize : 1;
        if (arrivals.waitNanos(weight) > 0) {
            endNanos = timers.now() + Math.min(MAX_NANOS, MIN_NANOS + NANOS_PER_MEMBER * clusterSize);
        }
        arrivals.spend(weight);
    }

    boolean isGrowing() {
        return timers.now() < endNanos;
    }
}
