package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.calls.internal.balancer.PriorityLevel.Member;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.calls.ServiceCalls;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleSupplier;

/**
 * Chooses the priority level for a call, and then lets the core's {@link ServiceCalls} choose within
 * it. Not thread-safe.
 *
 * <p>The first level gets the call. If all its instances are ejected, or most calls to its instances fail, the next one does,
 * provided that it does better ({@link TrafficSplit}). {@link RecoveryTrials} then test whether the
 * first has recovered. Calls leave a preferred zone in the same way, but only as far as the other
 * zones have spare capacity.
 */
final class PriorityChooser<T> {
    /**
     * The increment of the golden ratio low-discrepancy sequence. It covers the range from 0 to 1 more evenly than
     * random numbers, so even a few calls are split among the levels in the intended proportions.
     */
    private static final double GOLDEN_STEP = (Math.sqrt(5) - 1) / 2;

    final RecoveryTrials trials;

    private final ServiceCalls<T> engine;
    private final DoubleSupplier random;
    private long picks;

    PriorityChooser(ServiceCalls<T> engine, DoubleSupplier random) {
        this.engine = engine;
        this.random = random;
        trials = new RecoveryTrials(random);
    }

    T choose(List<PriorityLevel<T>> levels, Collection<Target> tried, long nowNanos) {
        trials.countCall(nowNanos);
        double steps = ++picks * GOLDEN_STEP;
        return choose(levels, steps - Math.floor(steps), tried, nowNanos);
    }

    /**
     * Chooses a priority level, and an instance within it. If traffic is split among several levels, {@code fraction},
     * from 0 to 1, selects the level for this call.
     */
    private T choose(List<PriorityLevel<T>> all, double fraction, Collection<Target> tried, long nowNanos) {
        List<PriorityLevel<T>> levels = withoutEjected(all);
        // An ejected level that ranks higher than all others needs trial calls, or it would never return.
        for (int i = 0; tried.isEmpty() && all.get(i) != levels.get(0); i++) {
            for (T it : all.get(i).instances) {
                if (engine.takeTrial(it, nowNanos)) {
                    return it;
                }
            }
        }
        PriorityLevel<T> first = levels.get(0);
        if (levels.size() == 1 || first.health(nowNanos) == 1) {
            return chooseIn(first, tried, nowNanos);
        }
        double[] shares = TrafficSplit.of(levels, nowNanos);
        Member<T> trial = tried.isEmpty() ? trials.start(levels, shares, nowNanos) : null;
        if (trial != null) {
            return trial.candidate().instance();
        }
        PriorityLevel<T> drawn = levels.get(TrafficSplit.draw(shares, fraction));
        PriorityLevel<T> substitute = TrafficSplit.substitute(levels, drawn, nowNanos);
        // Another zone or a substitute may already be busy with its own callers, so it gets the
        // call only if it has spare capacity.
        PriorityLevel<T> own = drawn.isZone ? first : drawn;
        if (substitute != own) {
            T other = chooseIn(substitute, tried, nowNanos);
            if (engine.takeFailoverCall(other, nowNanos)) {
                return other;
            }
        }
        return chooseIn(own, tried, nowNanos);
    }

    private T chooseIn(PriorityLevel<T> level, Collection<Target> tried, long nowNanos) {
        return level.zones.isEmpty() || level.zones.get(0).hasOnly(tried)
                ? engine.pick(level.instances, level.members.get(0).record().turns, tried, nowNanos)
                : choose(level.zones, random.getAsDouble(), tried, nowNanos);
    }

    /** Leaves out the levels whose instances are all ejected, unless there is no other. */
    private List<PriorityLevel<T>> withoutEjected(List<PriorityLevel<T>> levels) {
        if (levels.size() == 1) {
            return levels;
        }
        List<PriorityLevel<T>> rest = levels.stream()
                .filter(level -> level.instances.stream().anyMatch(it -> !engine.isEjected(it)))
                .toList();
        return rest.isEmpty() ? levels : rest;
    }

    /** Returns the instances of the levels that get calls, without the ejected ones unless there is no other. */
    Set<Target> called(List<PriorityLevel<T>> all, long nowNanos) {
        List<PriorityLevel<T>> levels = withoutEjected(all);
        double[] shares = levels.isEmpty() ? new double[0] : TrafficSplit.of(levels, nowNanos);
        Set<Target> called = new HashSet<>();
        for (int i = 0; i < shares.length; i++) {
            if (shares[i] > 0) {
                TrafficSplit.substitute(levels, levels.get(i), nowNanos)
                        .members
                        .forEach(it -> called.add(it.record().target));
            }
        }
        Set<Target> ejected = engine.ejections().keySet();
        if (!ejected.containsAll(called)) {
            called.removeAll(ejected);
        }
        return called;
    }
}
