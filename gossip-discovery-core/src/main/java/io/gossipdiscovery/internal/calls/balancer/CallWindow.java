package io.gossipdiscovery.internal.calls.balancer;

import io.gossipdiscovery.internal.calls.balancer.CallCounts.Counter;
import io.gossipdiscovery.internal.calls.balancer.CallSeries.Bucket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calls to one service, or the requests that this process serves, for 15 minutes, and
 * does not judge them. It counts by the second, so that whoever asks can choose where the buckets
 * begin, and can add up those of many callers exactly. Thread-safe.
 */
public final class CallWindow {

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** After this time without a call, a service is no longer in use. */
    private static final long IDLE_MILLIS = 30_000;

    /** The newest first. Seconds without calls are left out. */
    private final Deque<Second> seconds = new ArrayDeque<>();

    /** The same calls in steps of 30 seconds, for {@link #roughSeries}. */
    private final Deque<Second> steps = new ArrayDeque<>();

    private long lastErrors;
    private volatile @Nullable Long usedNanos;
    private volatile Symptom latestError = Symptom.ERROR;
    private volatile Consumer<Outcome> counter = any -> {};

    /** The {@link CallCounts} of one second, or of the step that begins with it. */
    public static final class Second {
        private final long startNanos;
        private final int[] values = new int[CallCounts.SIZE];

        /** The step that counts these calls too, or null if this is one. */
        private final @Nullable Second step;

        private Second(long startNanos, @Nullable Second step) {
            this.step = step;
            this.startNanos = startNanos;
        }

        private long age(long nowNanos) {
            return Math.max(0, nowNanos - startNanos) / SECOND_NANOS;
        }

        private void add(Counter counter, int count) {
            add(counter.ordinal(), count);
        }

        private void add(int index, int count) {
            values[index] += count;
            if (step != null) {
                step.add(index, count);
            }
        }

        private void addTo(int[] sum, long age) {
            for (int i = 0; i < CallCounts.SIZE; i++) {
                sum[i] += values[i];
            }
            int waiting = values[Counter.WAITING.ordinal()];
            // A waiting call may have started at the very end of this second.
            if (waiting > 0 && age > 1) {
                sum[CallCounts.FIRST_BIN + CallCounts.binOf((age - 1) * SECOND_NANOS + 1)] += waiting;
            }
        }
    }

    /** Counts a call as waiting, until the result is passed to {@link #stopTiming}. */
    public synchronized Second startTiming(long nowNanos) {
        Second start = current(nowNanos);
        start.add(Counter.WAITING, 1);
        return start;
    }

    /**
     * Counts the latency of a call.
     *
     * @param durationNanos zero if the call has none, because it was a stream or was cancelled
     *     early
     */
    public synchronized void stopTiming(Second start, long durationNanos) {
        start.add(Counter.WAITING, -1);
        if (durationNanos > 0) {
            start.add(CallCounts.FIRST_BIN + CallCounts.binOf(durationNanos), 1);
        }
    }

    /** Counts a request that this process has answered with an HTTP status. */
    public synchronized void addServed(int status, long nowNanos) {
        add(Outcome.ofHttpStatus(status), nowNanos);
        seconds.getFirst().add(Counter.NOT_FOUND, status == 404 ? 1 : 0);
    }

    synchronized void addError(Symptom symptom, long nowNanos) {
        latestError = symptom;
        add(Outcome.ERROR, nowNanos);
    }

    synchronized void add(Outcome outcome, long nowNanos) {
        Second end = current(nowNanos);
        end.add(Counter.CALLS, 1);
        switch (outcome) {
            case ERROR -> end.add(Counter.ERRORS, 1);
            case CLIENT_ERROR -> end.add(Counter.CLIENT_ERRORS, 1);
            case REDIRECT -> end.add(Counter.REDIRECTS, 1);
            default -> {}
        }
        lastErrors = outcome == Outcome.ERROR ? lastErrors + 1 : 0;
        counter.accept(outcome);
    }

    /**
     * Also passes each further call to a counter, as {@code SUCCESS}, {@code REDIRECT}, {@code
     * CLIENT_ERROR} or {@code ERROR}. The counter must not block.
     */
    public void setCounter(Consumer<Outcome> counter) {
        this.counter = counter;
    }

    private Second current(long nowNanos) {
        markInUse(nowNanos);
        Second step = newest(steps, CallSeries.STEP_SECONDS, null, nowNanos);
        return newest(seconds, 1, step, nowNanos);
    }

    /**
     * Returns the newest period, after starting another one if it has reached its length in
     * seconds.
     */
    private static Second newest(Deque<Second> periods, int length, @Nullable Second step, long nowNanos) {
        if (periods.isEmpty() || periods.getFirst().age(nowNanos) >= length) {
            periods.addFirst(new Second(nowNanos, step));
            while (periods.getLast().age(nowNanos) >= CallSeries.SECONDS) {
                periods.removeLast();
            }
        }
        return periods.getFirst();
    }

    /**
     * Returns the calls in buckets.
     *
     * @param phase an age in seconds at which a bucket must begin
     */
    public synchronized CallSeries series(int phase, long nowNanos) {
        return series(seconds.iterator(), phase, nowNanos);
    }

    /**
     * Like {@link #series}, but several times cheaper, because the ages of calls beyond two minutes
     * may be up to a step too high. Such series cannot be added up exactly.
     */
    public synchronized CallSeries roughSeries(int phase, long nowNanos) {
        Predicate<Second> isRecent = step -> step.age(nowNanos) < 2 * CallSeries.MINUTE + CallSeries.STEP_SECONDS;
        List<Second> periods = Stream.concat(
                        seconds.stream().takeWhile(it -> it.step != null && isRecent.test(it.step)),
                        steps.stream().dropWhile(isRecent))
                .toList();
        return series(periods.iterator(), phase, nowNanos);
    }

    private CallSeries series(Iterator<Second> older, int phase, long nowNanos) {
        List<Bucket> buckets = new ArrayList<>();
        Second next = older.hasNext() ? older.next() : null;
        int from = 0;
        for (int to = 1; to <= CallSeries.SECONDS && next != null; to++) {
            if (CallSeries.isBoundary(to, phase)) {
                int[] sum = new int[CallCounts.SIZE];
                while (next != null && next.age(nowNanos) < to) {
                    next.addTo(sum, next.age(nowNanos));
                    next = older.hasNext() ? older.next() : null;
                }
                CallCounts counts = CallCounts.of(sum);
                if (counts.calls() + counts.waiting() + counts.timed() > 0) {
                    buckets.add(new Bucket(from, to, counts));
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
        return last == null ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - last));
    }

    /** Returns whether a call has begun or ended in the last 30 seconds. */
    public boolean isInUse(long nowNanos) {
        return idleMillis(nowNanos) < IDLE_MILLIS;
    }
}
