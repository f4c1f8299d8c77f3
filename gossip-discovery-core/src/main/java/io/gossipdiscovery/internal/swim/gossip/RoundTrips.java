package io.gossipdiscovery.internal.swim.gossip;

import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;

import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.PeerObservations;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Measures how long members take to answer UDP pings, and derives reply timeouts from these times.
 * A reply is measured even if it arrives after its probe has ended.
 *
 * <p>A probe may send several pings with the same sequence number, so a reply does not show which
 * of them it answers. The time is measured from the latest ping. Measuring from the first would
 * make a member look slow whenever a ping is lost.
 *
 * <p>A timeout follows only the earlier replies. If all replies suddenly take three timeouts, members are therefore
 * suspected, and must refute that.
 */
public final class RoundTrips {
    /** The reply timeout as a multiple of the measured round-trip time. */
    private static final int MARGIN = 2;

    /** The upper limit of the adaptive reply timeout, as a multiple of {@code probe.timeout}. */
    public static final int MAX_TIMEOUTS = 8;

    /** Maximum number of unanswered pings that are remembered. The oldest is dropped first. */
    private static final int MAX_PENDING = 256;

    /**
     * The number of recently measured members whose round-trip times serve as an estimate for the
     * others.
     */
    private static final int RECENT_MEMBERS = 8;

    /**
     * The number of slowest round-trip samples that are discarded as outliers when estimating the
     * typical timeout.
     */
    private static final int IGNORED_SLOWEST = 2;

    /**
     * If this many members in a row answer slowly, the network is assumed to be slow, and the
     * timeouts for all members are extended.
     */
    private static final int SLOW_IN_A_ROW = 4;

    private final SwimContext context;
    private final MemberList members;
    private final Map<Long, Pending> pending = new LruMap<>(MAX_PENDING);

    /** The most recent round-trip times, newest first, with at most one sample per member. */
    private final List<Sample> recent = new ArrayList<>();

    private record Pending(NodeId target, long lastSentNanos, int unanswered) {}

    private record Sample(NodeId member, long nanos) {}

    RoundTrips(SwimContext context, MemberList members) {
        this.context = context;
        this.members = members;
    }

    void pingSent(NodeId target, long sequence) {
        Pending earlier = pending.get(sequence);
        int unanswered = earlier == null ? 1 : earlier.unanswered + 1;
        pending.put(sequence, new Pending(target, context.now(), unanswered));
    }

    /**
     * Records the round-trip time of a UDP ack. An ack that does not come from the pinged member
     * itself is ignored.
     *
     * @return true if the ack took longer than the reply timeout for this member, and that timeout
     *     has increased as a result
     */
    public boolean ackReceived(NodeId from, long sequence) {
        Pending ping = pending.get(sequence);
        TrackedMember member = members.getLive(from);
        if (ping == null || member == null || !ping.target.equals(from)) {
            return false;
        }
        long minNanos = context.config().nanos(PROBE_TIMEOUT);
        long waitNanos = timeoutNanos(member, minNanos);
        long nanos = context.now() - ping.lastSentNanos;
        member.contact().roundTripNanos = nanos;

        if (ping.unanswered > 1) {
            pending.put(sequence, new Pending(from, ping.lastSentNanos, ping.unanswered - 1));
        } else {
            pending.remove(sequence);
        }
        recent.removeIf(sample -> sample.member.equals(from));
        recent.add(0, new Sample(from, nanos));
        if (recent.size() > RECENT_MEMBERS) {
            recent.remove(RECENT_MEMBERS);
        }
        return nanos > waitNanos && timeoutNanos(member, minNanos) > waitNanos;
    }

    /**
     * Returns how long to wait for a reply of a member: {@code minNanos}, or more if it is slow.
     */
    public long timeoutNanos(TrackedMember member, long minNanos) {
        long nanos = member.contact().roundTripNanos;
        return nanos == PeerObservations.NOT_MEASURED
                ? typicalTimeoutNanos(minNanos)
                : timeoutFor(Math.max(nanos, commonDelayNanos()), minNanos);
    }

    /**
     * Returns the reply timeout for a typical member, based on the recently measured round-trip
     * times.
     */
    public long typicalTimeoutNanos(long minNanos) {
        long[] sorted = new long[recent.size()];
        Arrays.setAll(sorted, i -> recent.get(i).nanos);
        Arrays.sort(sorted);
        int ignored = Math.min(IGNORED_SLOWEST, sorted.length / 2);
        return sorted.length == 0 ? minNanos : timeoutFor(sorted[sorted.length - 1 - ignored], minNanos);
    }

    /**
     * Returns the shortest of the last {@link #SLOW_IN_A_ROW} round-trip times, as an estimate of
     * the delay that affects all members. Returns 0 if there are fewer samples.
     */
    private long commonDelayNanos() {
        if (recent.size() < SLOW_IN_A_ROW) {
            return 0;
        }
        long shortest = Long.MAX_VALUE;
        for (int i = 0; i < SLOW_IN_A_ROW; i++) {
            shortest = Math.min(shortest, recent.get(i).nanos);
        }
        return shortest;
    }

    private long timeoutFor(long roundTripNanos, long minNanos) {
        long maxNanos = MAX_TIMEOUTS * context.config().nanos(PROBE_TIMEOUT);
        return Math.max(minNanos, Math.min(MARGIN * roundTripNanos, maxNanos));
    }
}
