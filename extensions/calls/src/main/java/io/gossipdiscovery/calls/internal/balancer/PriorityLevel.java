package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.PriorityOrder;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.util.Collection;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A group of instances that share calls equally while they are healthy. They have the same priority and rank (the
 * order of preference within a priority).
 */
final class PriorityLevel<T> {
    /** An instance together with its health. */
    record Member<T>(Candidate<T> candidate, RankedInstance record) {}

    final List<Member<T>> members;
    final List<T> instances;

    /**
     * The two sublevels of this priority level. The first has the instances in the caller's
     * preferred zone, and the second has all others. The list is empty if either sublevel would
     * have no instances.
     */
    final List<PriorityLevel<T>> zones;

    /**
     * Whether this is a sublevel that was created by splitting a priority level by availability
     * zone. See {@link #zones}.
     */
    final boolean isZone;

    private PriorityLevel(List<Member<T>> members, boolean isZone) {
        this.members = members;
        this.isZone = isZone;
        instances = members.stream().map(it -> it.candidate.instance()).toList();
        List<Member<T>> near =
                members.stream().filter(it -> it.candidate.isInZone()).toList();
        if (near.isEmpty() || near.size() == members.size()) {
            zones = List.of();
        } else {
            List<Member<T>> far =
                    members.stream().filter(it -> !it.candidate.isInZone()).toList();
            zones = List.of(new PriorityLevel<>(near, true), new PriorityLevel<>(far, true));
        }
    }

    /**
     * Groups the instances by priority and rank (the order of preference within a priority).
     * Returns the groups in the order in which they get calls.
     */
    static <T> List<PriorityLevel<T>> of(List<Member<T>> members) {
        return PriorityOrder.split(members, Member::candidate)
                .map(it -> new PriorityLevel<>(it, false))
                .toList();
    }

    Priority priority() {
        return members.get(0).candidate.priority();
    }

    /** Returns the best {@link HealthScore} among the instances, from 0 to 1. */
    double health(long nowNanos) {
        double best = 0;
        for (int i = 0; i < members.size() && best < 1; i++) {
            best = Math.max(best, members.get(i).record.health.at(nowNanos));
        }
        return best;
    }

    /** Returns the average failure rate of the instances in this priority level. */
    double failureRate() {
        return average(HealthScore::failureRate);
    }

    /**
     * Returns whether these instances leave a far larger share of their requests unserved than the
     * instances of {@code other}. If so, they cannot take over the calls of {@code other}. A
     * request is unserved if it gets a 4xx or a redirect, as when a proxy without a matching route
     * returns 404.
     */
    boolean servesLessThan(PriorityLevel<?> other) {
        return average(HealthScore::unservedRate)
                > other.average(HealthScore::unservedRate) + HealthScore.MAX_EXTRA_UNSERVED_RATE;
    }

    private double average(ToDoubleFunction<HealthScore> rate) {
        double sum = 0;
        for (Member<T> member : members) {
            sum += rate.applyAsDouble(member.record.health);
        }
        return sum / members.size();
    }

    boolean hasOnly(Collection<Target> targets) {
        return !targets.isEmpty() && members.stream().allMatch(it -> targets.contains(it.record.target));
    }
}
