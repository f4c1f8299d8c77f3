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
    private static final int SLOWDOWN = 10;
    private static final int SEVERE_SLOWDOWN = 30;

    /** How long a call waits for a connection to the database, if the pool has leaked. */
    private static final long LEAK_MILLIS = 2_000;

    /** Number of calls until a cold instance is warm. */
    private static final int COLD_CALLS = 2_000;

    private final ExecutorService pool;

    /**
     * After this time no caller waits any more, so the thread of the web server stops waiting too.
     * The work stays in the queue, as in a real server.
     */
    private final long maxWaitSeconds;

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
        /** Each call fails after it has waited for a connection to the database. */
        LEAKED,
        /** Each call gets a 404 at once. */
        NOT_FOUND,
        /** The calls without any luck hang, but occupy no worker. */
        HANGS_A_FEW,
        SLOW,
        VERY_SLOW,
        /** Slow, but with a worker for each call. */
        SLOW_WITHOUT_QUEUE,
        /** Slow for the first calls. */
        COLD,
        /** No call and no health check ends. */
        STOPPED
    }

    Workers(int count, long maxWaitSeconds) {
        this.maxWaitSeconds = maxWaitSeconds;
        pool = Executors.newFixedThreadPool(count);
    }

    synchronized void set(State next) {
        state = next;
        notifyAll();
    }

    /**
     * Does the work of one call, and returns the status of the answer.
     *
     * @param millis how long a healthy worker needs
     * @param luck from 0 to 1. If a part of the calls fails, those with the least luck do
     */
    int call(long millis, double luck) throws InterruptedException, ExecutionException {
        return switch (state) {
            case BROKEN -> 500;
            case NOT_FOUND -> 404;
            case LEAKED -> failAfter(LEAK_MILLIS);
            case HANGS_A_FEW -> luck == 0 ? failAfter(TimeUnit.SECONDS.toMillis(maxWaitSeconds)) : queue(millis, luck);
            case VERY_SLOW -> queue(SEVERE_SLOWDOWN * millis, luck);
            case SLOW_WITHOUT_QUEUE -> work(millis, luck) ? 200 : 500;
            default -> queue(millis, luck);
        };
    }

    private static int failAfter(long millis) throws InterruptedException {
        Thread.sleep(millis);
        return 500;
    }

    private int queue(long millis, double luck) throws InterruptedException, ExecutionException {
        try {
            return pool.submit(() -> work(millis, luck)).get(maxWaitSeconds, TimeUnit.SECONDS) ? 200 : 500;
        } catch (TimeoutException e) {
            return 500;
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
