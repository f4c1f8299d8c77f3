package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.calls.internal.balancer.PriorityLevel.Member;
import io.gossipdiscovery.internal.catalog.Target;
import java.util.Collection;
import java.util.List;
import java.util.function.DoubleSupplier;

/**
 * Chooses an instance within a priority level.
 *
 * <p>The rule is round robin. A call is redirected to a sibling (another instance of the level)
 * only if the chosen instance performs worse or has a backlog. An instance therefore cannot attract
 * calls by returning errors quickly. The sibling must also have spare capacity, so that healthy
 * instances are not overloaded with the calls of an outlier.
 *
 * @param isAdaptive false for strict round robin
 */
record InstanceChooser(DoubleSupplier random, boolean isAdaptive) {
    /** At most this many siblings are considered, which keeps the cost of a choice constant. */
    private static final int MAX_SAMPLED_SIBLINGS = 5;

    /**
     * The largest difference between the {@linkplain OutlierDetector#suspicion suspicion scores} of two instances that
     * is ignored as noise.
     */
    private static final double TOLERATED_SUSPICION = 1;

    <T> Member<T> choose(PriorityLevel<T> level, Collection<Target> tried, long nowNanos) {
        List<Member<T>> members = level.members;
        // As in Spring's round robin, a list with a single instance does not advance the counter.
        if (members.size() == 1) {
            return members.get(0);
        }
        int position = nextRoundRobin(members, tried);
        return isAdaptive ? redirect(level, position, tried, nowNanos) : members.get(position);
    }

    /**
     * Returns the index of the next instance in round robin order. Instances that this request has already tried are
     * skipped, unless it has tried all of them.
     */
    private static <T> int nextRoundRobin(List<Member<T>> members, Collection<Target> tried) {
        int first = Math.floorMod(members.get(0).record().roundRobinCounter++, members.size());
        for (int i = 0; i < members.size(); i++) {
            int position = (first + i) % members.size();
            if (!tried.contains(members.get(position).record().target)) {
                return position;
            }
        }
        return first;
    }

    /** Returns a better sibling that has spare capacity, or else the instance at the position. */
    private <T> Member<T> redirect(PriorityLevel<T> level, int position, Collection<Target> tried, long nowNanos) {
        List<Member<T>> members = level.members;
        TrackedInstance own = members.get(position).record();
        double suspicion = own.detector.suspicion(nowNanos);
        boolean hasBacklog = own.limiter.hasBacklog(nowNanos);
        if (suspicion <= TOLERATED_SUSPICION && !hasBacklog
                || own.detector.isTrialDue(nowNanos) && own.limiter.running(nowNanos) == 0) {
            return members.get(position);
        }
        // The margin is random, so that traffic shifts gradually: an instance keeps all its calls
        // at a difference in suspicion of 1, about 37 % at 2, and about 14 % at 3.
        double margin = TOLERATED_SUSPICION - Math.log(1 - random.getAsDouble());
        int siblings = members.size() - 1;
        int offset = randomBelow(siblings);
        for (int i = 0; i < Math.min(MAX_SAMPLED_SIBLINGS, siblings); i++) {
            offset = siblings > MAX_SAMPLED_SIBLINGS ? randomBelow(siblings) : (offset + 1) % siblings;
            Member<T> sibling = members.get((position + 1 + offset) % members.size());
            TrackedInstance other = sibling.record();
            double difference = suspicion - other.detector.suspicion(nowNanos);
            double weightRatio = level.weightOf(other) / level.weightOf(own);
            // Require a larger difference if the weights are unequal, because redirects caused by noise would distort
            // the share of the instance with the lower weight.
            boolean isBetter = difference > margin + Math.abs(Math.log(weightRatio));
            // Skip siblings with a lower weight, which have fewer running calls even if they are no faster.
            boolean isLessBusy = hasBacklog
                    && weightRatio >= 1
                    && difference >= -TOLERATED_SUSPICION
                    && other.limiter.running(nowNanos) < own.limiter.running(nowNanos);
            if ((isBetter || isLessBusy)
                    && other.limiter.acceptsRedirectedCall(nowNanos)
                    && !tried.contains(other.target)) {
                own.detector.callRedirected();
                return sibling;
            }
        }
        return members.get(position);
    }

    private int randomBelow(int limit) {
        return (int) (random.getAsDouble() * limit);
    }
}
