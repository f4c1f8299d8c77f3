package io.gossipdiscovery.swim.membership;

import io.gossipdiscovery.swim.runtime.Timers;
import io.gossipdiscovery.swim.runtime.TokenBucket;

/**
 * Notices that many nodes start together. Machines and seeds are busy then, so the protocol does
 * less: it syncs new members instead of gossiping them, waits longer for replies, and opens
 * lifelines later. To a new node, any cluster of more than ten members seems to grow at first.
 */
final class Growth {
    /** The cluster counts as growing if more members than this join per second. */
    private static final int ARRIVALS_PER_SECOND = 10;

    /** Minimum time that the cluster counts as growing after a burst of joins. */
    private static final long MIN_NANOS = 3_000_000_000L;

    /** Added to {@link #MIN_NANOS} per member, because larger clusters need longer to agree. */
    private static final long NANOS_PER_MEMBER = 10_000_000L;

    /** Maximum time that the cluster counts as growing after a burst of joins. */
    private static final long MAX_NANOS = 30_000_000_000L;

    private final Timers timers;
    private final TokenBucket arrivals;
    private long endNanos;

    Growth(Timers timers) {
        this.timers = timers;
        this.arrivals = new TokenBucket(timers, ARRIVALS_PER_SECOND, ARRIVALS_PER_SECOND, 0);
    }

    /** Counts a process whose metadata this node has received for the first time. */
    void memberArrived(int clusterSize) {
        if (arrivals.waitNanos(1) > 0) {
            endNanos =
                    timers.now() + Math.min(MAX_NANOS, MIN_NANOS + NANOS_PER_MEMBER * clusterSize);
        }
        arrivals.spend(1);
    }

    boolean isGrowing() {
        return timers.now() < endNanos;
    }
}
