package io.gossipdiscovery.internal.balancer;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether most of the calls to one service fail. Unlike {@link OutlierDetector}, it does
 * not compare instances with each other, so it also notices if all instances fail alike.
 *
 * <p>Calls are counted in one-second buckets, and seconds without calls take up no bucket. A
 * service that is called once a minute is therefore judged by its last few calls, and a busy one by
 * the last half minute. Thread-safe.
 */
public final class RecentCalls {

    /** The time that a {@link Summary} covers. */
    public static final Duration SUMMARY_TIME = Duration.ofSeconds(30);

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * How long calls must keep failing before the service is reported as failing. The problem
     * should be visible to operators within 30 s, and this value leaves 5 s for reporting it.
     */
    private static final long FAILING_NANOS = 25 * SECOND_NANOS;

    /**
     * The length of the time window for detecting a recovery. The window ends with the latest call.
     * The service counts as recovered if more than half of the calls in it succeeded.
     */
    private static final long RECOVERY_NANOS = 10 * SECOND_NANOS;

    /**
     * The minimum time without a call after which a service counts as idle. For a rarely called
     * service, the time is extended to twice the longest gap between its recent calls.
     */
    private static final long MIN_IDLE_NANOS = 30 * SECOND_NANOS;

    /**
     * Calls older than this are ignored. In addition, only the latest {@link #MAX_SECONDS}
     * one-second buckets are kept.
     */
    private static final long MEMORY_NANOS = TimeUnit.HOURS.toNanos(1);

    private static final int MAX_SECONDS = 60;

    /**
     * The call and failure counts in one-second buckets, newest first. Seconds without calls have
     * no bucket.
     */
    private final Deque<Second> seconds = new ArrayDeque<>();

    private final StreakTracker streak = new StreakTracker();
    private volatile @Nullable Long usedNanos;

    private static final class Second {
        final long startNanos;
        long calls;
        long failures;
        long timedCalls;
        long durationNanos;

        Second(long startNanos) {
            this.startNanos = startNanos;
        }
    }

    /**
     * The calls that have ended in the last {@link #SUMMARY_TIME}.
     *
     * @param averageMillis zero if no call had a duration
     * @param idleMillis the time since the latest call, however long ago that was
     */
    public record Summary(long calls, long failures, long averageMillis, long idleMillis) {

        /** Returns the summary of these calls and others together. */
        public Summary plus(Summary other) {
            double weight = averageMillis == 0 ? 0 : calls;
            double otherWeight = other.averageMillis == 0 ? 0 : other.calls;
            double millis =
                    (weight * averageMillis + otherWeight * other.averageMillis)
                            / Math.max(1, weight + otherWeight);
            return new Summary(
                    calls + other.calls,
                    failures + other.failures,
                    Math.round(millis),
                    Math.min(idleMillis, other.idleMillis));
        }
    }

    synchronized void started(long nowNanos) {
        markInUse(nowNanos);
        streak.started(nowNanos);
    }

    /** Records that the application has cancelled a call before it could fail. */
    synchronized void cancelled() {
        streak.stopWaiting();
    }

    /**
     * Adds a call that has ended.
     *
     * @param symptom null if the call has succeeded in the usual time
     * @param durationNanos zero if the call found no instance, or if it was a stream
     */
    synchronized void add(@Nullable Symptom symptom, long durationNanos, long nowNanos) {
        boolean hasFailed = symptom != null && symptom != Symptom.SLOW;
        if (symptom != Symptom.SLOW) {
            streak.stopWaiting();
        }
        if (symptom != null && hasFailed) {
            streak.failed(symptom, nowNanos - durationNanos, nowNanos);
        } else {
            streak.succeeded(symptom == null, nowNanos - durationNanos, nowNanos);
        }
        Second latest = seconds.peekFirst();
        if (latest == null || nowNanos - latest.startNanos >= SECOND_NANOS) {
            latest = new Second(nowNanos);
            seconds.addFirst(latest);
            if (seconds.size() > MAX_SECONDS) {
                seconds.removeLast();
            }
        }
        markInUse(nowNanos);
        latest.calls++;
        latest.failures += hasFailed ? 1 : 0;
        if (durationNanos > 0) {
            latest.timedCalls++;
            latest.durationNanos += durationNanos;
        }
    }

    /** Returns empty if there has never been a call. */
    public synchronized Optional<Summary> summary(long nowNanos) {
        Long last = usedNanos;
        if (last == null) {
            return Optional.empty();
        }
        Second sum = new Second(nowNanos);
        for (Second it : seconds) {
            if (nowNanos - it.startNanos < SUMMARY_TIME.toNanos()) {
                sum.calls += it.calls;
                sum.failures += it.failures;
                sum.timedCalls += it.timedCalls;
                sum.durationNanos += it.durationNanos;
            }
        }
        long averageMillis =
                sum.timedCalls == 0
                        ? 0
                        : Math.max(
                                1,
                                TimeUnit.NANOSECONDS.toMillis(sum.durationNanos / sum.timedCalls));
        long idleMillis = TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNanos - last));
        return Optional.of(new Summary(sum.calls, sum.failures, averageMillis, idleMillis));
    }

    /**
     * Returns what the latest calls show. This reacts within seconds, whereas {@link #areFailing}
     * waits until the failures are worth an alert.
     */
    public synchronized Streak streak(long nowNanos) {
        boolean areFailing = areFailing(nowNanos);
        return areFailing || wasUsedWithin(StreakTracker.MEMORY_NANOS, nowNanos)
                ? streak.at(areFailing, nowNanos)
                : Streak.UNKNOWN;
    }

    void markInUse(long nowNanos) {
        usedNanos = nowNanos;
    }

    /** Returns whether a call has begun or ended in the last 30 seconds. */
    public boolean isInUse(long nowNanos) {
        return wasUsedWithin(MIN_IDLE_NANOS, nowNanos);
    }

    boolean wasUsedWithin(long limitNanos, long nowNanos) {
        Long last = usedNanos;
        return last != null && nowNanos - last < limitNanos;
    }

    /**
     * Returns whether more than half of the recent calls have failed. To rule out a brief glitch,
     * the calls must span at least {@link #FAILING_NANOS} and include at least {@link
     * Streak#MIN_LENGTH} failures. Returns false if the service has recovered or is no longer being
     * called.
     *
     * <p>A call has failed if it got no instance, no connection, no answer in time, or an error
     * such as HTTP status 500. A status such as 404 or 429 is not a failure, and each retry counts
     * as a call.
     */
    public synchronized boolean areFailing(long nowNanos) {
        if (seconds.isEmpty() || haveRecovered()) {
            return false;
        }
        long latestNanos = seconds.getFirst().startNanos;
        long laterNanos = latestNanos;
        long idleNanos = MIN_IDLE_NANOS;
        long calls = 0;
        long failures = 0;
        for (Second second : seconds) {
            if (nowNanos - second.startNanos > MEMORY_NANOS) {
                break;
            }
            idleNanos = Math.max(idleNanos, 2 * (laterNanos - second.startNanos));
            laterNanos = second.startNanos;
            calls += second.calls;
            failures += second.failures;
            if (second.failures > 0
                    && failures >= Streak.MIN_LENGTH
                    && latestNanos - second.startNanos >= FAILING_NANOS) {
                return 2 * failures > calls && nowNanos - latestNanos < idleNanos;
            }
        }
        return false;
    }

    private boolean haveRecovered() {
        long latestNanos = seconds.getFirst().startNanos;
        return seconds.stream()
                        .takeWhile(it -> latestNanos - it.startNanos < RECOVERY_NANOS)
                        .mapToLong(it -> it.calls - 2 * it.failures)
                        .sum()
                > 0;
    }
}
