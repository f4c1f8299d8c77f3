package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;

/**
 * Finds out whether only the gossip of a lost instance has failed, or its whole machine. In the
 * second case, calls would wait for a connect timeout, or reach whichever program gets the address
 * next. Thread-safe.
 */
public final class LostInstanceCheck {
    /**
     * An instance is dropped unless its port has accepted a connection within this time. Linux
     * repeats a lost SYN after one second.
     */
    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    /** If a check ends this much too late, the process was paused, and the check is repeated. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final BiPredicate<Instance, Duration> accepts;
    private final Executor threads;
    private final ScheduledExecutorService timer;
    private final LongSupplier nanoTime;

    /**
     * Creates the check for one node.
     *
     * @param accepts returns whether the port of an instance accepts a connection in the given time
     * @param threads run {@code accepts}, which blocks
     */
    public LostInstanceCheck(
            BiPredicate<Instance, Duration> accepts,
            Executor threads,
            ScheduledExecutorService timer,
            LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.accepts = accepts;
        this.threads = threads;
        this.timer = timer;
    }

    /** Starts to check a lost instance. Runs {@code drop} on the timer's thread if it fails. */
    public void start(CatalogEntry entry, Runnable drop) {
        AtomicBoolean isDecided = new AtomicBoolean();
        long lateNanos = nanoTime.getAsLong() + TIMEOUT.plus(PAUSE).toNanos();
        Runnable fail =
                () -> {
                    if (!isDecided.compareAndSet(false, true)) {
                        return;
                    }
                    if (nanoTime.getAsLong() - lateNanos > 0) {
                        start(entry, drop);
                    } else {
                        drop.run();
                    }
                };
        // The time counts from now: a later connection may already reach another program.
        timer.schedule(fail, TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        threads.execute(
                () -> {
                    if (!isDecided.get() && accepts.test(entry.instance(), TIMEOUT)) {
                        isDecided.set(true);
                    } else {
                        timer.execute(fail);
                    }
                });
    }
}
