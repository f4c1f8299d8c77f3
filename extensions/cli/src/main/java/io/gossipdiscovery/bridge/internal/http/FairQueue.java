package io.gossipdiscovery.bridge.internal.http;

import io.gossipdiscovery.bridge.internal.runtime.ThreadFailureGuard;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.model.Subscription;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares the time of an event loop among clients (start-time fair queueing). The next task always
 * comes from the client that has used the least time, so a flood of expensive requests or
 * handshakes delays other clients by about one task. Used on the event loop.
 */
final class FairQueue {

    /** The maximum time for which the queue runs tasks before it lets the event loop handle I/O. */
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /**
     * The number of idle clients whose used processing time is remembered. At the limit, the least
     * recently active one is forgotten.
     */
    private static final int MAX_IDLE_TENANTS = 1024;

    private final LongSupplier clock;
    private final Map<String, Backlog> waiting = new LinkedHashMap<>();
    private final Map<String, Backlog> recent = new LruMap<>(MAX_IDLE_TENANTS);

    /**
     * The minimum for a client's total processing time, applied when the client submits a task. The
     * client with the lowest total is served first, so without a minimum, one that has long been
     * idle could monopolize the event loop. The value is the total of the client that was served
     * last.
     */
    private long floorNanos;

    private @Nullable Future<?> nextSlice;

    private static final class Backlog {
        final Set<Runnable> tasks = new LinkedHashSet<>();
        long usedNanos;
    }

    FairQueue(LongSupplier clock) {
        this.clock = clock;
    }

    /** Queues a task. Closing the result removes the task, unless it has already run. */
    Subscription submit(String tenant, Runnable task, ScheduledExecutorService loop) {
        Backlog backlog = waiting.computeIfAbsent(tenant, it -> recent.computeIfAbsent(it, any -> new Backlog()));
        backlog.usedNanos = Math.max(backlog.usedNanos, floorNanos);
        backlog.tasks.add(task);
        if (nextSlice == null || nextSlice.isDone()) {
            scheduleSlice(loop);
        }
        return () -> remove(tenant, backlog, task);
    }

    private void remove(String tenant, Backlog backlog, Runnable task) {
        if (backlog.tasks.remove(task) && backlog.tasks.isEmpty()) {
            waiting.remove(tenant);
        }
    }

    /**
     * Schedules the next batch of tasks. It uses {@code schedule} rather than {@code execute}, so
     * that Netty handles pending I/O before the batch runs.
     */
    private void scheduleSlice(ScheduledExecutorService loop) {
        nextSlice = loop.schedule(ThreadFailureGuard.task(() -> runSlice(loop)), 0, TimeUnit.NANOSECONDS);
    }

    private void runSlice(ScheduledExecutorService loop) {
        long startNanos = clock.getAsLong();
        try {
            while (!waiting.isEmpty() && clock.getAsLong() - startNanos < SLICE_NANOS) {
                runNext();
            }
        } finally {
            if (!waiting.isEmpty()) {
                scheduleSlice(loop);
            }
        }
    }

    private void runNext() {
        Map.Entry<String, Backlog> next =
                Collections.min(waiting.entrySet(), Comparator.comparingLong(it -> it.getValue().usedNanos));
        Backlog backlog = next.getValue();
        Runnable task = backlog.tasks.iterator().next();
        remove(next.getKey(), backlog, task);
        floorNanos = backlog.usedNanos;
        long startNanos = clock.getAsLong();
        task.run();
        backlog.usedNanos += clock.getAsLong() - startNanos;
    }
}
