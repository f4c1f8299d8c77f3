package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.model.Subscription;
import io.netty.channel.EventLoop;
import java.time.Instant;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** The clocks and timers of one thread. The simulator replaces them with virtual time. */
public interface Scheduler {
    /** Returns the time of a monotonic clock. */
    long nanoTime();

    /** Returns the time of the wall clock, which is only shown to people. */
    Instant now();

    /**
     * Runs a task after a delay, unless the thread is shutting down. Closing the returned
     * subscription cancels the task.
     */
    Subscription schedule(long millis, Runnable task);

    /** Returns the scheduler of an event loop. */
    static Scheduler of(EventLoop loop) {
        return new Scheduler() {
            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public Instant now() {
                return Instant.now();
            }

            @Override
            public Subscription schedule(long millis, Runnable task) {
                if (loop.isShuttingDown()) {
                    return () -> {};
                }
                Future<?> timer = loop.schedule(task, millis, TimeUnit.MILLISECONDS);
                return () -> timer.cancel(false);
            }
        };
    }
}
