package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.calls.internal.balancer.CallCounts.Counter;
import io.gossipdiscovery.calls.internal.balancer.CallSeries.Bucket;
import io.gossipdiscovery.internal.balancer.Outcome;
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
 * A 15-minute sliding window of statistics, either for the calls to one service or for the requests that this process
 * serves. Its resolution is one second, so that the windows of different nodes can be aligned to the same buckets and
 * added up exactly. Thread-safe.
 *
 * <p>The balancer keeps records of its own, because it must react to single calls.
 */
public final class CallWindow {

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** After this time without a call, a service is no longer in use. */
    private static final long IDLE_MILLIS = 30_000;

    /** The newest first. Seconds without calls are left out. */
    private final Deque<Period> seconds = new ArrayDeque<>();

    /** The same calls in steps of 30 seconds, for {@link #roughSeries}. */
    private final Deque<Period> steps = new ArrayDeque<>();

    private long consecutiveErrors;
    private volatile @Nullable Long usedNanos;
    private volatile Symptom latestError = Symptom.ERROR;
    private volatile Consumer<Outcome> outcomeListener = any -> {};

    /** The {@link CallCounts} of one second, or of a 30-second step. */
    public static final class Period {
        private final long startNanos;
        private final int[] values = new int[CallCounts.SIZE];

        /** The 30-second step that contains this second, or null if this object is itself a step. */
        private final @Nullable Period step;

        private Period(long startNanos, @Nullable Period step) {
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
            // Add running calls to the histogram with their minimum elapsed time, which is one second less than the age
            // of this period.
            if (waiting > 0 && age > 1) {
                sum[CallCounts.FIRST_BIN + CallCounts.binOf((age - 1) * SECOND_NANOS + 1)] += waiting;
            }
        }
    }

    /**
     * Records the start of a call. The call counts as in progress until the returned object is passed to
     * {@link #stopTiming}.
     */
    public synchronized Period startTiming(long nowNanos) {
        Period start = current(nowNanos);
        start.add(Counter.WAITING, 1);
        return start;
    }

    /** Stops counting a call as in progress, and records its latency in the period in which it started. */
    public synchronized void stopTiming(Period start, long durationNanos) {
        start.add(Counter.WAITING, -1);
        if (durationNanos > 0) {
            start.add(CallCounts.FIRST_BIN + CallCounts.binOf(durationNanos), 1);
        }
    }

    /** Counts a request that this process has answered with an HTTP status. */
    public synchronized void addServed(int status, long nowNanos) {
        add(status >= 500 ? Outcome.ERROR : Outcome.ofHttpStatus(status), nowNanos);
        seconds.getFirst().add(Counter.NOT_FOUND, status == 404 ? 1 : 0);
    }

    synchronized void addError(Symptom symptom, long nowNanos) {
        latestError = symptom;
        add(Outcome.ERROR, nowNanos);
    }

    synchronized void add(Outcome ofCall, long nowNanos) {
        Outcome outcome = ofCall == Outcome.THROTTLED ? Outcome.CLIENT_ERROR : ofCall;
        Period end = current(nowNanos);
        end.add(Counter.CALLS, 1);
        switch (outcome) {
            case ERROR -> end.add(Counter.ERRORS, 1);
            case CLIENT_ERROR -> end.add(Counter.CLIENT_ERRORS, 1);
            case REDIRECT -> end.add(Counter.REDIRECTS, 1);
            default -> {}
        }
        consecutiveErrors = outcome == Outcome.ERROR ? consecutiveErrors + 1 : 0;
        outcomeListener.accept(outcome);
    }

    /**
     * Sets a listener that receives the outcome of each subsequent call as {@code SUCCESS}, {@code REDIRECT},
     * {@code CLIENT_ERROR} or {@code ERROR}. The listener must not block.
     */
    public void setOutcomeListener(Consumer<Outcome> listener) {
        outcomeListener = listener;
    }

    private Period current(long nowNanos) {
        usedNanos = nowNanos;
        Period step = newest(steps, CallSeries.STEP_SECONDS, null, nowNanos);
        return newest(seconds, 1, step, nowNanos);
    }

    /**
     * Returns the current period. If the newest one is at least {@code length} seconds old, first starts a new period
     * and drops the expired ones.
     */
    private static Period newest(Deque<Period> periods, int length, @Nullable Period step, long nowNanos) {
        if (periods.isEmpty() || periods.getFirst().age(nowNanos) >= length) {
            periods.addFirst(new Period(nowNanos, step));
            while (periods.getLast().age(nowNanos) >= CallSeries.SECONDS) {
                periods.removeLast();
            }
        }
        return periods.getFirst();
    }

    /**
     * Returns the call statistics in time buckets.
     *
     * @param phase aligns the buckets: a boundary lies this many seconds in the past
     */
    public synchronized CallSeries series(int phase, long nowNanos) {
        return series(seconds.iterator(), phase, nowNanos);
    }

    /**
     * Returns an approximation of {@link #series} that is several times cheaper to compute. Calls older than two
     * minutes are read at a resolution of 30 seconds, and may appear up to that much older. Such series cannot be added
     * up exactly.
     */
    public synchronized CallSeries roughSeries(int phase, long nowNanos) {
        Predicate<Period> isRecent = step -> step.age(nowNanos) < 2 * CallSeries.MINUTE + CallSeries.STEP_SECONDS;
        List<Period> periods = Stream.concat(
                        seconds.stream().takeWhile(it -> it.step != null && isRecent.test(it.step)),
                        steps.stream().dropWhile(isRecent))
                .toList();
        return series(periods.iterator(), phase, nowNanos);
    }

    private CallSeries series(Iterator<Period> older, int phase, long nowNanos) {
        List<Bucket> buckets = new ArrayList<>();
        Period next = older.hasNext() ? older.next() : null;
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
        return new CallSeries(List.copyOf(buckets), consecutiveErrors);
    }

    /** Returns how the latest failed call has ended. */
    public Symptom latestError() {
        return latestError;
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
