package io.gossipdiscovery.node;

import io.gossipdiscovery.model.Visibility;
import io.gossipdiscovery.swim.Swim;
import io.gossipdiscovery.swim.runtime.SwimListener;
import io.gossipdiscovery.transport.ProtocolDriver;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Tracks the futures of pending {@link Node#awaitVisible} calls. Thread-safe. */
final class Waits implements SwimListener {
    /** Longer timeouts are shortened to one day, so that the deadline cannot overflow. */
    private static final long MAX_TIMEOUT_NANOS = TimeUnit.DAYS.toNanos(1);

    private final Map<Long, CompletableFuture<Visibility>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private final Swim swim;
    private final ProtocolDriver driver;
    private volatile boolean isClosed;

    Waits(Swim swim, ProtocolDriver driver) {
        this.swim = swim;
        this.driver = driver;
    }

    CompletableFuture<Visibility> begin(double fraction, Duration timeout) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException("fraction must be 0 to 1, but is " + fraction);
        }
        long timeoutNanos = Math.min(TimeUnit.NANOSECONDS.convert(timeout), MAX_TIMEOUT_NANOS);
        long number = numbers.incrementAndGet();
        CompletableFuture<Visibility> wait = new CompletableFuture<>();
        waiting.put(number, wait);
        driver.command(now -> swim.awaitVisible(now, number, fraction, timeoutNanos));
        if (isClosed) {
            wait.cancel(false);
        }
        return wait.whenComplete((reached, e) -> waiting.remove(number));
    }

    @Override
    public void visibilityReached(long number, Visibility reached) {
        CompletableFuture<Visibility> wait = waiting.get(number);
        if (wait != null) {
            wait.completeAsync(() -> reached); // callbacks must not run on the event loop
        }
    }

    /** Cancels all pending futures. Futures created later are cancelled immediately. */
    void close() {
        isClosed = true;
        waiting.values().forEach(wait -> wait.cancel(false));
    }
}
