package io.gossipdiscovery.internal.balancer;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the running calls of one instance and estimates how many it can handle. Not thread-safe.
 *
 * <p>The concurrency limit adapts as in TCP Vegas. It grows while responses take about the usual
 * time, and shrinks while they take longer. It is halved after a sign of overload, such as HTTP
 * 503.
 *
 * <p>The limit applies only to extra calls that the load balancer redirects to this instance from
 * other instances. It never restricts the instance's regular round robin share.
 */
final class ConcurrencyLimiter {
    /**
     * The timeout in seconds after which a call stops counting as running, in case its end is never
     * reported. If calls usually take longer than a second, the timeout grows in proportion. For
     * example, it triples for calls that usually take three seconds.
     */
    private static final int EXPIRY_SECONDS = 10;

    /**
     * An instance has a backlog if one of its calls has been running for this multiple of the usual
     * call duration.
     */
    private static final double BACKLOG_FACTOR = 2;

    /**
     * The target duration of a call, as a multiple of the usual duration. A faster response raises
     * the concurrency limit, and a slower response lowers it.
     */
    private static final double TARGET_FACTOR = 1.5;

    /** The maximum amount by which one response raises the concurrency limit. */
    private static final double STEP = 0.05;

    /**
     * The lower bound of the concurrency limit. No calls are redirected to an instance while its
     * limit is zero or less. The bound is slightly negative, so an overloaded instance must give a
     * number of fast responses before it gets redirected calls again.
     */
    private static final double MIN_LIMIT = -1;

    /**
     * An instance is suspiciously fast if its calls take less than this fraction of the service's
     * usual duration. It may be answering without doing the work, so no extra calls are redirected
     * to it.
     */
    private static final double TOO_QUICK_FACTOR = 0.25;

    /**
     * The second threshold for detecting an instance that answers too fast to be doing the work. It
     * is applied together with {@link #TOO_QUICK_FACTOR}, but compares the geometric means of the
     * call durations. Unlike averages, these are hardly distorted by a few very long calls.
     */
    private static final double TYPICAL_FACTOR = 0.75;

    /**
     * The approximate number of recent responses in the moving average of an instance's call
     * duration.
     */
    private static final int DURATION_WINDOW = 20;

    /**
     * An idle instance normally accepts a failover call regardless of its concurrency limit. After
     * a sign of overload, such as HTTP 503, that exception is suspended for this long.
     */
    private static final long OVERLOAD_MEMORY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final SiblingBaseline group;

    /**
     * The calls in the order in which they started. A finished call is removed once it reaches the
     * head of the queue.
     */
    private final Queue<Call<?>> started = new ArrayDeque<>();

    private int running;
    private double limit = 2;
    private @Nullable Long overloadNanos;
    private int successes;
    private double averageNanos;
    private double averageLog;

    ConcurrencyLimiter(SiblingBaseline group) {
        this.group = group;
    }

    void start(Call<?> call) {
        running(call.startNanos);
        started.add(call);
        running++;
    }

    void end(Call<?> call, Outcome outcome, long nowNanos) {
        stopCounting(call);
        if (outcome == Outcome.SUCCESS) {
            succeeded(Math.max(0, nowNanos - call.startNanos));
        } else if (outcome.suggestsOverload()) {
            limit = (limit + MIN_LIMIT) / 2;
            overloadNanos = nowNanos;
        }
    }

    private void succeeded(long durationNanos) {
        if (group.usualNanos() > 0) {
            double next = limit + STEP * (1 - durationNanos / (TARGET_FACTOR * group.usualNanos()));
            // Do not raise the limit far above the actual load, because nothing shows that the
            // instance could handle that much.
            limit = Math.max(MIN_LIMIT, Math.min(next, Math.max(limit, 2 * running + 2)));
        }
        successes = Math.min(successes + 1, DURATION_WINDOW);
        averageNanos += (durationNanos - averageNanos) / successes;
        averageLog += (Math.log1p(durationNanos) - averageLog) / successes;
    }

    int running(long nowNanos) {
        double expiry = EXPIRY_SECONDS * Math.max(TimeUnit.SECONDS.toNanos(1), group.usualNanos());
        for (Call<?> first = started.peek();
                first != null && (!first.isRunning || nowNanos - first.startNanos > expiry);
                first = started.peek()) {
            stopCounting(started.remove());
        }
        return running;
    }

    private void stopCounting(Call<?> call) {
        if (call.isRunning) {
            call.isRunning = false;
            running--;
        }
    }

    boolean hasBacklog(long nowNanos) {
        return running(nowNanos) > 0
                && nowNanos - started.element().startNanos >= BACKLOG_FACTOR * group.usualNanos();
    }

    /** Returns whether the instance has capacity for a call beyond its round robin share. */
    boolean canTakeOver(long nowNanos) {
        // Do not redirect calls to an instance that answers much faster than the others, because it
        // may not be doing the work. Compare the geometric means of the call durations as well as
        // the averages, because a few very long calls can distort an average.
        boolean isTooQuick =
                successes > 0
                        && averageNanos < TOO_QUICK_FACTOR * group.usualNanos()
                        && averageLog < group.usualLog() + Math.log(TYPICAL_FACTOR);
        return running(nowNanos) < limit && !isTooQuick;
    }

    /**
     * Returns whether the instance has capacity for a call that fails over to it. An idle instance
     * accepts the call regardless of its concurrency limit, unless it was recently overloaded. It
     * needs such calls, because the limit cannot rise again without any.
     */
    boolean canStandIn(long nowNanos) {
        boolean isRested =
                overloadNanos == null || nowNanos - overloadNanos >= OVERLOAD_MEMORY_NANOS;
        return canTakeOver(nowNanos) || isRested && running(nowNanos) == 0;
    }

    /** Returns the average duration of the latest successful calls, or 0 if there was none. */
    long averageNanos() {
        return (long) averageNanos;
    }
}
