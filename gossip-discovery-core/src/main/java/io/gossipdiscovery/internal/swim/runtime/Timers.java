package io.gossipdiscovery.internal.swim.runtime;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The protocol's clock and scheduler. Time starts at 0 and advances only through {@link
 * #advanceTo}. Timers with equal deadlines fire in the order in which they were set.
 */
public final class Timers {
    /** The result of {@link #nextDeadlineNanos} if no timer is set. */
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    /**
     * Initial value for timestamps such as "time of the last reply". It lies in the distant past.
     */
    public static final long NEVER = Long.MIN_VALUE / 2;

    /**
     * A timer that fires late indicates an overloaded machine. The machine then counts as busy for
     * the timer's lateness multiplied by this factor. While it is busy, gossip is postponed and
     * probe timeouts are extended.
     */
    private static final int BUSY_FACTOR = 10;

    /** The process is overloaded if two wake-ups in a row are at least this late. */
    private static final long MIN_OVERLOAD_LATENESS_NANOS = 20_000_000L;

    /** An overloaded process counts as busy for its lateness multiplied by this factor. */
    private static final int OVERLOAD_FACTOR = 100;

    /** Limits that time, and so the delay with which a node notices the end of an overload. */
    private static final long MAX_OVERLOAD_NANOS = 5_000_000_000L;

    /**
     * If the wall clock jumps ahead of the monotonic clock by more than this, the machine is
     * assumed to have been asleep.
     */
    private static final long MIN_SLEEP_MILLIS = 10;

    private final TreeMap<Timer, Runnable> timers = new TreeMap<>();
    private long sequence;
    private long nowNanos;
    private long busyUntilNanos;

    /** The greatest lateness since the last {@link #wokeUp}, and that of the wake-up before. */
    private long latenessNanos;

    private long earlierLatenessNanos;
    private long overloadNanos;

    /**
     * The clock reading at startup, plus the total time for which the process has been paused.
     * {@link #now} is the current clock reading minus this offset.
     */
    private long offsetNanos;

    private long startedNanos;

    /** The wall clock minus the monotonic clock at the last comparison, or {@link #NEVER}. */
    private long clockDifferenceMillis = NEVER;

    private long sleptMillis;

    /**
     * Starts {@link #now} at 0. The argument is the current time, as from {@link System#nanoTime}.
     */
    public void start(long clockNanos) {
        offsetNanos = clockNanos;
        startedNanos = clockNanos;
    }

    /** Nanoseconds since the start, without the time in which the process was paused. */
    public long now() {
        return nowNanos;
    }

    /** Nanoseconds since the node started, including the time in which the process was paused. */
    public long elapsedNanos() {
        return nowNanos + offsetNanos - startedNanos;
    }

    /**
     * Advances the time to a reading of the caller's monotonic clock. Never moves backwards.
     *
     * <p>If the earliest timer is late by more than the threshold, the process was paused. The
     * pause is not counted, so that probes do not time out while their replies wait to be read.
     *
     * @return the length of the pause in nanoseconds, or 0 if there was none
     */
    public long advanceTo(long clockNanos, long pauseThresholdNanos) {
        long next = clockNanos - offsetNanos;
        long lateNanos = timers.isEmpty() ? 0 : next - timers.firstKey().deadlineNanos;
        long pauseNanos = lateNanos > pauseThresholdNanos ? lateNanos : 0;
        offsetNanos += pauseNanos;
        nowNanos = Math.max(nowNanos, next - pauseNanos);
        latenessNanos = Math.max(latenessNanos, lateNanos);
        if (lateNanos > 0) {
            long busyNanos = BUSY_FACTOR * Math.min(lateNanos, pauseThresholdNanos);
            busyUntilNanos = Math.max(busyUntilNanos, nowNanos + busyNanos);
        }
        return pauseNanos;
    }

    /**
     * Detects that the machine was suspended, during which the monotonic clock stops while the wall
     * clock keeps running. Setting the wall clock forward has the same effect and is also reported.
     *
     * @return the length of the sleep since the last call in milliseconds, or 0 if there was none
     */
    public long compareClocks(long clockNanos, long wallClockMillis) {
        long difference = wallClockMillis - TimeUnit.NANOSECONDS.toMillis(clockNanos - startedNanos);
        long gained = clockDifferenceMillis == NEVER ? 0 : difference - clockDifferenceMillis;
        clockDifferenceMillis = difference;
        long slept = gained > MIN_SLEEP_MILLIS ? gained : 0;
        sleptMillis += slept;
        return slept;
    }

    /**
     * Returns the total time for which the machine was suspended, which {@link #elapsedNanos} does
     * not include.
     */
    public long sleptMillis() {
        return sleptMillis;
    }

    /**
     * Returns how much longer this machine counts as busy, or 0 if it does not. It is busy for a
     * while after a timer has fired late, and for longer if it is overloaded. The protocol waits
     * for this time before it gossips, starts a probe or gives up on one, and compares its view
     * again.
     */
    public long busyNanos() {
        return Math.max(overloadNanos, busyUntilNanos - nowNanos);
    }

    /**
     * Compares the lateness of this wake-up with that of the one before. A garbage collection
     * delays one of them, but only a lack of CPU time delays both.
     */
    public void wokeUp() {
        long bothNanos = Math.min(latenessNanos, earlierLatenessNanos);
        overloadNanos =
                bothNanos < MIN_OVERLOAD_LATENESS_NANOS ? 0 : Math.min(OVERLOAD_FACTOR * bothNanos, MAX_OVERLOAD_NANOS);
        earlierLatenessNanos = latenessNanos;
        latenessNanos = 0;
    }

    /** Returns whether the process is short of CPU time, rather than interrupted now and then. */
    public boolean isOverloaded() {
        return overloadNanos > 0;
    }

    /** Runs the action after the delay, unless the returned timer is canceled. */
    public Timer schedule(long delayNanos, Runnable action) {
        Timer timer = new Timer();
        set(timer, delayNanos, action);
        return timer;
    }

    /** Sets a timer to run the action after the delay. Replaces its former deadline and action. */
    public void set(Timer timer, long delayNanos, Runnable action) {
        timer.cancel();
        timer.deadlineNanos = nowNanos + delayNanos;
        timer.sequence = sequence++;
        timer.queue = timers;
        timers.put(timer, action);
    }

    /** Sets a timer, unless it is already set to fire within the delay. */
    public void setWithin(Timer timer, long delayNanos, Runnable action) {
        if (!timer.isSet() || timer.deadlineNanos > nowNanos + delayNanos) {
            set(timer, delayNanos, action);
        }
    }

    /** Runs the earliest timer if it is due. Returns false if none is due. */
    public boolean fireNext() {
        if (timers.isEmpty() || timers.firstKey().deadlineNanos > nowNanos) {
            return false;
        }
        Map.Entry<Timer, Runnable> due = timers.pollFirstEntry();
        due.getKey().queue = null;
        due.getValue().run();
        return true;
    }

    /** When the next timer is due on the caller's monotonic clock, or {@link #NO_DEADLINE}. */
    public long nextDeadlineNanos() {
        return timers.isEmpty() ? NO_DEADLINE : timers.firstKey().deadlineNanos + offsetNanos;
    }

    /**
     * A handle for canceling or rescheduling an action. A newly created timer has no action
     * scheduled.
     */
    public static final class Timer implements Comparable<Timer> {
        private long deadlineNanos;
        private long sequence;
        private @Nullable Map<Timer, Runnable> queue;

        /** Whether the timer is waiting to fire. */
        public boolean isSet() {
            return queue != null;
        }

        /** Stops the timer. Does nothing if it is not set. */
        public void cancel() {
            if (queue != null) {
                queue.remove(this);
                queue = null;
            }
        }

        @Override
        public int compareTo(Timer other) {
            int byDeadline = Long.compare(deadlineNanos, other.deadlineNanos);
            return byDeadline != 0 ? byDeadline : Long.compare(sequence, other.sequence);
        }
    }
}
