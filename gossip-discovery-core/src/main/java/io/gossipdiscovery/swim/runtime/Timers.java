package io.gossipdiscovery.swim.runtime;

import org.jspecify.annotations.Nullable;

import java.util.TreeSet;

/**
 * The current time, and actions to run later. Time starts at 0 with the node and advances only when
 * the driver, the code that runs the protocol, calls {@link #advanceTo}. Timers with equal
 * deadlines fire in the order in which they were set.
 */
public final class Timers {
    /** The result of {@link #nextDeadlineNanos} if no timer is set. */
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    /** A time before all others, for things that have not happened yet. */
    public static final long NEVER = Long.MIN_VALUE / 2;

    /** After a late timer, the machine counts as busy for the delay multiplied by this factor. */
    private static final int BUSY_FACTOR = 10;

    private final TreeSet<Timer> timers = new TreeSet<>();
    private long sequence;
    private long nowNanos;
    private long busyUntilNanos;

    /** The driver's clock minus {@link #now}. Grows with each pause of the process. */
    private long offsetNanos;

    private long startedNanos;

    /** Sets the value of the driver's clock that counts as time 0. */
    public void start(long clockNanos) {
        offsetNanos = clockNanos;
        startedNanos = clockNanos;
    }

    /** Nanoseconds since the start, without the time in which the process was paused. */
    public long now() {
        return nowNanos;
    }

    /** Nanoseconds since the start, including the time in which the process was paused. */
    public long elapsedNanos() {
        return nowNanos + offsetNanos - startedNanos;
    }

    /**
     * Moves to the time of the driver's clock. Never moves backwards.
     *
     * <p>If the earliest timer is late by more than the threshold, the process was paused. The
     * pause does not count as time: replies that came meanwhile would otherwise look missing, and
     * this node would suspect healthy members.
     *
     * @return the length of the pause in nanoseconds, or 0 if there was none
     */
    public long advanceTo(long clockNanos, long pauseThresholdNanos) {
        long next = clockNanos - offsetNanos;
        long lateNanos = timers.isEmpty() ? 0 : next - timers.first().deadlineNanos;
        long pauseNanos = lateNanos > pauseThresholdNanos ? lateNanos : 0;
        offsetNanos += pauseNanos;
        nowNanos = Math.max(nowNanos, next - pauseNanos);
        if (lateNanos > 0) {
            long busyNanos = BUSY_FACTOR * Math.min(lateNanos, pauseThresholdNanos);
            busyUntilNanos = Math.max(busyUntilNanos, nowNanos + busyNanos);
        }
        return pauseNanos;
    }

    /**
     * Returns how much longer the machine counts as busy, because timers were late. Gossip and
     * probes wait this long. Otherwise, late replies would cause suspicions, and gossiping those
     * would add more load.
     */
    public long busyNanos() {
        return Math.max(0, busyUntilNanos - nowNanos);
    }

    /** Runs the action after the delay, unless it is canceled. */
    public Timer schedule(long delayNanos, String name, Runnable action) {
        Timer timer = new Timer(nowNanos + delayNanos, sequence++, name, action);
        timers.add(timer);
        return timer;
    }

    /** Cancels a timer. Does nothing if it is null, has fired or was canceled. */
    public void cancel(@Nullable Timer timer) {
        if (timer != null) {
            timer.isSet = false;
            timers.remove(timer);
        }
    }

    /** Runs the earliest timer if it is due. Returns false if none is due. */
    public boolean fireNext() {
        if (timers.isEmpty() || timers.first().deadlineNanos > nowNanos) {
            return false;
        }
        Timer due = timers.first();
        cancel(due);
        due.action.run();
        return true;
    }

    /** The earliest deadline on the driver's clock, or {@link #NO_DEADLINE}. */
    public long nextDeadlineNanos() {
        return timers.isEmpty() ? NO_DEADLINE : timers.first().deadlineNanos + offsetNanos;
    }

    /** An action that runs at a deadline. */
    public static final class Timer implements Comparable<Timer> {
        private final long deadlineNanos;
        private final long sequence;
        private final String name;
        private final Runnable action;
        private boolean isSet = true;

        private Timer(long deadlineNanos, long sequence, String name, Runnable action) {
            this.deadlineNanos = deadlineNanos;
            this.sequence = sequence;
            this.name = name;
            this.action = action;
        }

        /** Whether the timer has neither fired nor been canceled. */
        public boolean isSet() {
            return isSet;
        }

        public long deadlineNanos() {
            return deadlineNanos;
        }

        @Override
        public int compareTo(Timer other) {
            int byDeadline = Long.compare(deadlineNanos, other.deadlineNanos);
            return byDeadline != 0 ? byDeadline : Long.compare(sequence, other.sequence);
        }

        @Override
        public String toString() {
            return name + "@" + deadlineNanos;
        }
    }
}
