package io.gossipdiscovery.bench.app.outlier;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A limited pool of workers with a queue. Their work is waiting, as for a database. Thread-safe.
 */
final class Workers {
    /**
     * After this time no caller waits any more, so the thread of the web server stops waiting too.
     * The work stays in the queue, as in a real server.
     */
    private static final long MAX_WAIT_SECONDS = 6;

    private static final int SLOWDOWN = 10;

    /** Number of calls until a cold instance is warm. */
    private static final int COLD_CALLS = 2_000;

    private final ExecutorService pool;
    private volatile State state = State.HEALTHY;
    private int coldCalls;

    enum State {
        HEALTHY,
        /** Each call fails at once. */
        BROKEN,
        /** A fifth of the calls fail after their work. */
        FAILS_A_FIFTH,
        /** Half of the calls fail after their work. */
        FAILS_HALF,
        SLOW,
        /** Slow, but with a worker for each call. */
        SLOW_WITHOUT_QUEUE,
        /** Slow for the first calls. */
        COLD,
        /** No call and no health check ends. */
        STOPPED
    }

    Workers(int count) {
        pool = Executors.newFixedThreadPool(count);
    }

    synchronized void set(State next) {
        state = next;
        notifyAll();
    }

    /**
     * Does the work of one call, and returns whether it has succeeded.
     *
     * @param millis how long a healthy worker needs
     * @param luck from 0 to 1. If a part of the calls fails, those with the least luck do
     */
    boolean call(long millis, double luck) throws InterruptedException, ExecutionException {
        if (state == State.BROKEN) {
            return false;
        }
        if (state == State.SLOW_WITHOUT_QUEUE) {
            return work(millis, luck);
        }
        try {
            return pool.submit(() -> work(millis, luck)).get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return false;
        }
    }

    private boolean work(long millis, double luck) throws InterruptedException {
        awaitRunning();
        Thread.sleep(isSlow() ? SLOWDOWN * millis : millis);
        awaitRunning();
        return switch (state) {
            case FAILS_A_FIFTH -> luck >= 0.2;
            case FAILS_HALF -> luck >= 0.5;
            default -> true;
        };
    }

    private synchronized boolean isSlow() {
        return state == State.SLOW
                || state == State.SLOW_WITHOUT_QUEUE
                || state == State.COLD && coldCalls++ < COLD_CALLS;
    }

    synchronized void awaitRunning() throws InterruptedException {
        while (state == State.STOPPED) {
            wait();
        }
    }

    void close() {
        pool.shutdownNow();
        set(State.HEALTHY);
    }
}
