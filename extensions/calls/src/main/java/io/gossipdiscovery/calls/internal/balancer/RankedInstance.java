package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.internal.balancer.RoundRobin;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.catalog.PriorityOrder;
import io.gossipdiscovery.routing.Candidate;
import java.util.List;
import java.util.function.DoubleSupplier;

/** The priority and the health of one address. Guarded by its {@link PriorityBalancer}. */
final class RankedInstance {
    final Target target;
    final Object group;
    final HealthScore health = new HealthScore();

    /**
     * The order of the turns for a whole {@link PriorityLevel}. A level may be rebuilt for every call, so it uses the
     * one of its first instance.
     */
    final RoundRobin turns;

    /** The instance's priority and routing attributes, as last passed to {@link PriorityBalancer#update}. */
    Candidate<?> candidate;

    RankedInstance(Target target, Candidate<?> candidate, DoubleSupplier random) {
        this.target = target;
        this.candidate = candidate;
        group = groupOf(candidate);
        turns = new RoundRobin(random);
    }

    /** Returns whether the earlier calls to this address say anything about a candidate. */
    boolean continuesAs(Candidate<?> latest) {
        return candidate.process().equals(latest.process()) && group.equals(groupOf(latest));
    }

    /** The fallback address may route calls to any instance, so it is not compared with the instances. */
    private static Object groupOf(Candidate<?> candidate) {
        return List.of(candidate.apiVersion(), candidate.rank() == PriorityOrder.FALLBACK_RANK);
    }
}
