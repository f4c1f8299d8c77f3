package io.gossipdiscovery.internal.balancer;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;

/** The instances whose calls are comparable, and the standard by which each of them is judged. Not thread-safe. */
final class Siblings {
    /** A call is late after this multiple of the usual duration, plus the grace. */
    private static final double LATE_FACTOR = 5;

    /** Every call may take this much longer, so that the jitter of a quick service makes no call late. */
    static final double GRACE_NANOS = (double) MILLISECONDS.toNanos(100);

    /** Until the first success, there is no usual duration, and a call is late after this time. */
    private static final long FIRST_LATE_NANOS = SECONDS.toNanos(30);

    /**
     * For this many rounds, the usual duration follows the quicker of two instances, even if the slower answered first.
     */
    private static final int FIRST_ROUNDS = 10;

    final Set<TrackedInstance> members = new LinkedHashSet<>();

    /** The calls that have not been judged yet, oldest first. */
    final Queue<TimedCall> waiting = new ArrayDeque<>();

    /** The usual duration of a successful call, or 0 if there was none. */
    double usualNanos;

    /** How long the latest call that timed out has waited. */
    double timeoutNanos = Double.POSITIVE_INFINITY;

    /** All calls that were ever compared, and the bad ones among them. */
    long calls;

    long badCalls;

    private final Tally ofAll = new Tally();
    private final Tally ofUnsuspected = new Tally();
    private int successesUntilUpdate;
    private long rounds;

    /** The sums of the recent calls of some instances. */
    private static final class Tally {
        int instances;
        double calls;
        double badCalls;
    }

    double lateNanos() {
        return usualNanos == 0 ? FIRST_LATE_NANOS : LATE_FACTOR * usualNanos + GRACE_NANOS;
    }

    /** Returns whether an instance answers so quickly that it seems to skip the work. */
    boolean isTooQuick(TrackedInstance it) {
        return it.averageNanos() > 0 && LATE_FACTOR * it.averageNanos() < usualNanos;
    }

    /** Returns whether a call has waited half the time until it is late. */
    boolean hasLongCall(long nowNanos) {
        return !waiting.isEmpty() && nowNanos - waiting.element().startNanos > lateNanos() / 2;
    }

    /** Adds the recent calls of an instance to the sums, or subtracts them if the sign is -1. */
    void count(TrackedInstance it, int sign) {
        add(ofAll, it, sign);
        if (!it.hasSuspicion()) {
            add(ofUnsuspected, it, sign);
        }
    }

    private static void add(Tally tally, TrackedInstance it, int sign) {
        tally.instances += sign;
        tally.calls += sign * it.calls;
        tally.badCalls += sign * it.badCalls;
    }

    /**
     * Returns the share of bad calls on the counted instances. Suspects are left out if there are other instances, or
     * one faulty instance would make a second one look normal. One bad call is assumed, so that the share is high while
     * there are only few calls to compare with, and no instance is blamed too early.
     */
    double badShare() {
        Tally tally = ofUnsuspected.instances > 0 ? ofUnsuspected : ofAll;
        return (Math.max(0, tally.badCalls) + 1) / (Math.max(0, tally.calls) + 1);
    }

    /**
     * Moves the usual duration to the median of the instances' averages. If there are two middle averages, the usual
     * duration stays where it is while it lies between them. With two instances, it thus follows neither one that
     * becomes slow nor one that becomes quick. This reads all instances, and therefore runs only once in a round.
     */
    void succeeded() {
        if (--successesUntilUpdate > 0) {
            return;
        }
        double[] all = new double[members.size()];
        double[] working = new double[members.size()];
        int measured = 0;
        int ofWorking = 0;
        double established = 0;
        for (TrackedInstance it : members) {
            if (it.averageNanos() > 0) {
                all[measured++] = it.averageNanos();
                // The average of an instance that no longer answers is out of date, and must not hold the standard
                // down.
                if (it.isWorking()) {
                    working[ofWorking++] = it.averageNanos();
                }
                // If siblings begin to answer at once without doing the work, a sound instance must not look slow.
                established = it.isEstablished() ? Math.max(established, it.averageNanos()) : established;
            }
        }
        Arrays.sort(all, 0, measured);
        Arrays.sort(working, 0, ofWorking);
        double lower = ofWorking == 0 ? 0 : working[(ofWorking - 1) / 2];
        double upper = all[(++rounds <= FIRST_ROUNDS ? measured - 1 : measured) / 2];
        usualNanos = Math.max(lower, Math.min(usualNanos, Math.max(upper, established)));
        successesUntilUpdate = measured;
    }
}
