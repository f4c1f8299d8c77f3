package io.gossipdiscovery.internal.balancer;

import io.gossipdiscovery.internal.balancer.CallSeries.Bucket;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Counts the calls to one service for 15 minutes, and does not judge them. It counts by the second,
 * so that whoever asks can choose where the buckets begin, and can add up those of many callers
 * exactly. Thread-safe.
 */
public final class CallWindow {

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** After this time without a call, a service is no longer in use. */
    private static final long IDLE_MILLIS = 30_000;

    /** The newest first. Seconds without calls are left out. */
    private final Deque<Second> seconds = new ArrayDeque<>();

    private long lastErrors;
    private volatile @Nullable Long usedNanos;
    private volatile Symptom latestError = Symptom.ERROR;
    private volatile Consumer<Outcome> counter = any -> {};

    /** The {@link CallCounts} of one second. */
    static final class Second {
        private final long startNanos;
        private int calls;
        private int errors;
        private int declined;
        private int timed;
        private int waiting;
        private long micros;
        private int over1s;
        private int over4s;
        private int over16s;

        private Second(long startNanos) {
            this.startNanos = startNanos;
        }

        private long age(long nowNanos) {
            return Math.max(0, nowNanos - startNanos) / SECOND_NANOS;
        }

        private CallCounts counts(long age) {
            return new CallCounts(
                    calls,
                    errors,
                    declined,
                    timed + waiting,
                    waiting,
                    micros,
                    over1s + (age > 1 ? waiting : 0),
                    over4s + (age > 4 ? waiting : 0),
                    over16s + (age > 16 ? waiting : 0));
        }
    }

    /** Counts a call as waiting, until the result is passed to {@link #stopTiming}. */
    synchronized Second startTiming(long nowNanos) {
        Second start = current(nowNanos);
        start.waiting++;
        return start;
    }

    /**
     * Counts the duration of a call.
     *
     * @param durationNanos zero if the call has none, because it was a stream or was cancelled
     *     early
     */
    synchronized void stopTiming(Second start, long durationNanos) {
        start.waiting--;
        if (durationNanos > 0) {
            start.timed++;
            start.micros += TimeUnit.NANOSECONDS.toMicros(durationNanos);
            start.over1s += durationNanos > SECOND_NANOS ? 1 : 0;
            start.over4s += durationNanos > 4 * SECOND_NANOS ? 1 : 0;
            start.over16s += durationNanos > 16 * SECOND_NANOS ? 1 : 0;
        }
    }

    synchronized void addAnswer(boolean isDeclined, long nowNanos) {
        Second end = current(nowNanos);
        end.calls++;
        lastErrors = 0;
        end.declined += isDeclined ? 1 : 0;
        counter.accept(isDeclined ? Outcome.DECLINED : Outcome.SUCCESS);
    }

    synchronized void addError(Symptom symptom, long nowNanos) {
        Second end = current(nowNanos);
        end.calls++;
        end.errors++;
        lastErrors++;
        latestError = symptom;
        counter.accept(Outcome.ERROR);
    }

    /**
     * Also passes each further call to a counter, as {@code SUCCESS}, {@code DECLINED} or {@code
     * ERROR}. The counter must not block.
     */
    public void setCounter(Consumer<Outcome> counter) {
        this.counter = counter;
    }

    private Second current(long nowNanos) {
        markInUse(nowNanos);
        if (seconds.isEmpty() || seconds.getFirst().age(nowNanos) > 0) {
            seconds.addFirst(new Second(nowNanos));
            while (seconds.getLast().age(nowNanos) >= CallSeries.SECONDS) {
                seconds.removeLast();
            }
        }
        return seconds.getFirst();
    }

    /**
     * Returns the calls in buckets.
     *
     * @param phase an age in seconds at which a bucket must begin
     */
    public synchronized CallSeries series(int phase, long nowNanos) {
        List<Bucket> buckets = new ArrayList<>();
        Iterator<Second> older = seconds.iterator();
        Second next = older.hasNext() ? older.next() : null;
        int from = 0;
        for (int to = 1; to <= CallSeries.SECONDS && next != null; to++) {
            if (CallSeries.isBoundary(to, phase)) {
                CallCounts sum = CallCounts.NONE;
                while (next != null && next.age(nowNanos) < to) {
                    sum = sum.plus(next.counts(next.age(nowNanos)));
                    next = older.hasNext() ? older.next() : null;
                }
                if (sum.calls() + sum.timed() > 0) {
                    buckets.add(new Bucket(from, to, sum));
                }
                from = to;
            }
        }
        return new CallSeries(List.copyOf(buckets), lastErrors);
    }

    /** Returns how the latest failed call has ended. */
    public Symptom latestError() {
        return latestError;
    }

    void markInUse(long nowNanos) {
        usedNanos = nowNanos;
    }

    /** Returns the time since a call last began or ended, or {@code Long.MAX_VALUE} if none has. */
    public long idleMillis(long nowNanos) {
        Long last = usedNanos;
        return last == null
                ? Long.MAX_VALUE
                : TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - last));
    }

    /** Returns whether a call has begun or ended in the last 30 seconds. */
    public boolean isInUse(long nowNanos) {
        return idleMillis(nowNanos) < IDLE_MILLIS;
    }
}
