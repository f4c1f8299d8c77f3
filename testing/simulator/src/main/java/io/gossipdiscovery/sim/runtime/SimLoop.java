package io.gossipdiscovery.sim.runtime;

import java.util.Arrays;

/**
 * Runs events in the order of virtual time. Events of the same time run in the order in which they
 * were scheduled. Time jumps from one event to the next.
 *
 * <p>A binary heap in three parallel arrays, because the simulator spends much of its time here.
 */
public final class SimLoop {
    private long[] times = new long[1024];
    private long[] sequences = new long[1024];
    private Runnable[] events = new Runnable[1024];
    private int size;
    private long nowNanos;
    private long nextSequence;
    private long eventCount;

    public long nowNanos() {
        return nowNanos;
    }

    /** Number of events so far. Together with the random seed, this is an exact place in a run. */
    public long eventCount() {
        return eventCount;
    }

    /** Number of scheduled events. */
    int size() {
        return size;
    }

    /** Schedules an event after a delay. */
    public void in(long delayNanos, Runnable event) {
        at(nowNanos + delayNanos, event);
    }

    /** Schedules an event. A time in the past means now. */
    public void at(long timeNanos, Runnable event) {
        if (size == times.length) {
            grow();
        }
        long time = Math.max(timeNanos, nowNanos);
        long sequence = nextSequence++;
        int hole = size++;
        while (hole > 0) {
            int parent = (hole - 1) >>> 1;
            if (isBefore(parent, time, sequence)) {
                break;
            }
            move(parent, hole);
            hole = parent;
        }
        fill(hole, time, sequence, event);
    }

    /**
     * Runs the next event, unless it is later than the limit.
     *
     * @return false if there was none; the time is the limit then
     */
    public boolean runNext(long untilNanos) {
        if (size == 0 || times[0] > untilNanos) {
            nowNanos = Math.max(nowNanos, untilNanos);
            return false;
        }
        nowNanos = times[0];
        eventCount++;
        removeFirst().run();
        return true;
    }

    /** Runs all events up to the limit. */
    public void runUntil(long untilNanos) {
        boolean hasNext = true;
        while (hasNext) {
            hasNext = runNext(untilNanos);
        }
    }

    private Runnable removeFirst() {
        final Runnable first = events[0];
        int last = --size;
        long time = times[last];
        long sequence = sequences[last];
        final Runnable event = events[last];
        events[last] = null;
        int hole = 0;
        for (int child = 1; child < last; child = 2 * hole + 1) {
            int right = child + 1;
            int smaller = right < last && isBefore(right, times[child], sequences[child]) ? right : child;
            if (!isBefore(smaller, time, sequence)) {
                break;
            }
            move(smaller, hole);
            hole = smaller;
        }
        if (last > 0) {
            fill(hole, time, sequence, event);
        }
        return first;
    }

    private boolean isBefore(int index, long time, long sequence) {
        return times[index] != time ? times[index] < time : sequences[index] < sequence;
    }

    private void move(int from, int to) {
        fill(to, times[from], sequences[from], events[from]);
    }

    private void fill(int index, long time, long sequence, Runnable event) {
        times[index] = time;
        sequences[index] = sequence;
        events[index] = event;
    }

    private void grow() {
        times = Arrays.copyOf(times, size * 2);
        sequences = Arrays.copyOf(sequences, size * 2);
        events = Arrays.copyOf(events, size * 2);
    }
}
