package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.node.supervisor.Supervisor;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Visibility;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Tracks the futures of pending {@link Node#awaitVisible} calls. Thread-safe. */
final class VisibilityFutures implements SwimListener {
    /** Longer timeouts are shortened to one day, so that the deadline cannot overflow. */
    private static final long MAX_TIMEOUT_NANOS = TimeUnit.DAYS.toNanos(1);

    private final Map<Long, CompletableFuture<Visibility>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private final Supervisor supervisor;
    private final Executor futures;
    private volatile boolean isClosed;

    VisibilityFutures(Supervisor supervisor, Executor futures) {
        this.supervisor = supervisor;
        this.futures = futures;
    }

    CompletableFuture<Visibility> begin(double fraction, Duration timeout) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException("fraction must be 0 to 1, but is " + fraction);
        }
        long timeoutNanos = Math.min(TimeUnit.NANOSECONDS.convert(timeout), MAX_TIMEOUT_NANOS);
        long number = numbers.incrementAndGet();
        CompletableFuture<Visibility> wait = new CompletableFuture<>();
        waiting.put(number, wait);
        if (!supervisor.command((swim, now) -> swim.awaitVisible(now, number, fraction, timeoutNanos)) || isClosed) {
            wait.cancel(false);
        }
        return wait.whenComplete((reached, e) -> waiting.remove(number));
    }

    @Override
    public void visibilityWaitEnded(long number, Visibility reached) {
        CompletableFuture<Visibility> wait = waiting.get(number);
        if (wait != null) {
            wait.completeAsync(() -> reached, futures); // callbacks must not run on the event loop
        }
    }

    /** Cancels all pending futures. Futures created later are cancelled immediately. */
    void close() {
        isClosed = true;
        cancelAll();
    }

    /** Cancels all pending futures. */
    void cancelAll() {
        waiting.values().forEach(wait -> futures.execute(() -> wait.cancel(false)));
    }
}
