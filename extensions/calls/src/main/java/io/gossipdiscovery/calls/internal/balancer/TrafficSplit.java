package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.routing.Priority;
import java.util.List;

/**
 * Splits the calls to a service among its priority levels, according to the {@link HealthScore} of
 * their instances.
 */
final class TrafficSplit {
    /**
     * Calls fail over from one priority level to another only if the other level does clearly
     * better. This is the difference in failure rate (0 to 1) that counts as clearly better.
     */
    private static final double CLEAR_DIFFERENCE = 0.25;

    private TrafficSplit() {}

    /**
     * Returns the fraction of the calls that each priority level gets. The fractions add up to 1.
     *
     * <p>The calls start at the first level. The worse that level's health is, the more calls move
     * to a healthy level. They do not move to a level with a similar failure rate, so nothing moves
     * if all levels fail equally often.
     */
    static double[] of(List<? extends PriorityLevel<?>> levels, long nowNanos) {
        double[] shares = new double[levels.size()];
        shares[0] = 1;
        for (int from = 0; from < shares.length; from++) {
            if (shares[from] > 0) {
                moveFailingShare(levels, from, shares, nowNanos);
            }
        }
        return shares;
    }

    private static void moveFailingShare(
            List<? extends PriorityLevel<?>> levels, int from, double[] shares, long nowNanos) {
        double healthy = levels.get(from).health(nowNanos);
        if (shares[from] <= healthy) {
            return;
        }
        double maxFailureRate =
                Math.max(HealthScore.RECOVERED_RATE, levels.get(from).failureRate() - CLEAR_DIFFERENCE);
        for (int to = 0; to < shares.length && shares[from] > healthy; to++) {
            PriorityLevel<?> level = levels.get(to);
            if (level.priority() != Priority.LAST_RESORT
                    && level.failureRate() < maxFailureRate
                    && !level.servesLessThan(levels.get(from))) {
                double spare = Math.max(0, level.health(nowNanos) - shares[to]);
                double kept = Math.max(healthy, shares[from] - spare);
                shares[to] += shares[from] - kept;
                shares[from] = kept;
            }
        }
    }

    /**
     * Returns the priority level that should take the calls meant for the level {@code own}.
     * Normally that is {@code own} itself. Another level is returned only if all instances of
     * {@code own} are failing and the other level has a clearly lower failure rate.
     */
    static <T> PriorityLevel<T> substitute(List<PriorityLevel<T>> levels, PriorityLevel<T> own, long nowNanos) {
        PriorityLevel<T> best = own;
        if (own.health(nowNanos) == 0) {
            for (PriorityLevel<T> level : levels) {
                boolean isBetter = level.failureRate() < best.failureRate() - CLEAR_DIFFERENCE;
                best = isBetter && !level.servesLessThan(own) ? level : best;
            }
        }
        return best;
    }

    /**
     * Makes a weighted choice: divides the range from 0 to 1 into intervals as wide as the shares,
     * and returns the index of the interval that contains {@code fraction}.
     */
    static int draw(double[] shares, double fraction) {
        int last = 0;
        double left = fraction;
        for (int i = 0; i < shares.length && left >= 0; i++) {
            if (shares[i] > 0) {
                last = i;
                left -= shares[i];
            }
        }
        return last;
    }
}
