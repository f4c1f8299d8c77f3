package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.calls.internal.balancer.PriorityLevel.Member;
import io.gossipdiscovery.internal.catalog.Target;
import java.util.Collection;
import java.util.List;
import java.util.function.DoubleSupplier;

/**
 * Chooses the priority level for a call, and then lets the {@link InstanceChooser} choose within
 * it. Not thread-safe.
 *
 * <p>The first level gets the call. If most calls to its instances fail, the next one does,
 * provided that it does better ({@link TrafficSplit}). {@link RecoveryTrials} then test whether the
 * first has recovered. Calls leave a preferred zone in the same way, but only as far as the other
 * zones have spare capacity.
 */
final class PriorityChooser {
    /**
     * The increment of the golden ratio low-discrepancy sequence. It covers the range from 0 to 1 more evenly than
     * random numbers, so even a few calls are split among the levels in the intended proportions.
     */
    private static final double GOLDEN_STEP = (Math.sqrt(5) - 1) / 2;

    final RecoveryTrials trials;

    private final InstanceChooser within;
    private final DoubleSupplier random;
    private long picks;

    PriorityChooser(InstanceChooser within, DoubleSupplier random) {
        this.within = within;
        this.random = random;
        trials = new RecoveryTrials(random);
    }

    <T> Member<T> choose(List<PriorityLevel<T>> levels, Collection<Target> tried, long nowNanos) {
        trials.countCall(nowNanos);
        double steps = ++picks * GOLDEN_STEP;
        return choose(levels, steps - Math.floor(steps), tried, nowNanos);
    }

    /**
     * Chooses a priority level, and an instance within it. If traffic is split among several levels, {@code fraction},
     * from 0 to 1, selects the level for this call.
     */
    private <T> Member<T> choose(
            List<PriorityLevel<T>> levels, double fraction, Collection<Target> tried, long nowNanos) {
        PriorityLevel<T> first = levels.get(0);
        if (levels.size() == 1 || first.health(nowNanos) == 1) {
            return chooseIn(first, tried, nowNanos);
        }
        double[] shares = TrafficSplit.of(levels, nowNanos);
        Member<T> trial = tried.isEmpty() ? trials.start(levels, shares, nowNanos) : null;
        if (trial != null) {
            return trial;
        }
        PriorityLevel<T> drawn = levels.get(TrafficSplit.draw(shares, fraction));
        PriorityLevel<T> substitute = TrafficSplit.substitute(levels, drawn, nowNanos);
        // Another zone or a substitute may already be busy with its own callers, so it gets the
        // call only if it has spare capacity.
        PriorityLevel<T> own = drawn.isZone ? first : drawn;
        if (substitute != own) {
            Member<T> other = chooseIn(substitute, tried, nowNanos);
            if (other.record().limiter.acceptsFailoverCall(nowNanos)) {
                return other;
            }
        }
        return chooseIn(own, tried, nowNanos);
    }

    private <T> Member<T> chooseIn(PriorityLevel<T> level, Collection<Target> tried, long nowNanos) {
        return level.zones.isEmpty() || level.zones.get(0).hasOnly(tried)
                ? within.choose(level, tried, nowNanos)
                : choose(level.zones, random.getAsDouble(), tried, nowNanos);
    }
}
