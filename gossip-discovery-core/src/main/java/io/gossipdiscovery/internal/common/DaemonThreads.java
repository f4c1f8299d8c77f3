package io.gossipdiscovery.internal.common;

import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Creates executors with daemon threads, which end after 10 s without tasks. After shutdown, the
 * executors ignore new tasks.
 *
 * <p>If the process has reached its limit of threads, their method {@code execute} does not throw.
 * The task waits until {@link #startWaiting} can start a thread, so the shortage only delays it.
 */
public final class DaemonThreads {
    private static final long IDLE_SECONDS = 10;

    /** The attempts to start a thread that have failed, and must be repeated. */
    private static final Set<Runnable> WAITING = ConcurrentHashMap.newKeySet();

    private DaemonThreads() {}

    /** Returns an executor with one thread, which has the given name. */
    public static ScheduledThreadPoolExecutor named(String name) {
        return scheduler(factory(name));
    }

    /** Returns an executor with one thread, which the factory creates. */
    public static ScheduledThreadPoolExecutor scheduler(ThreadFactory threads) {
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy()) {
                    // The task is already in the queue when the start of the thread fails.
                    private final Runnable start = this::prestartCoreThread;

                    @Override
                    public void execute(Runnable task) {
                        attempt(() -> super.execute(task), start);
                    }
                };
        executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }

    /** Returns an executor that starts each task at once, or ignores it if all threads are busy. */
    public static ThreadPoolExecutor withoutQueue(ThreadFactory threads, int maxThreads) {
        return new ThreadPoolExecutor(
                0,
                maxThreads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                threads,
                new ThreadPoolExecutor.DiscardPolicy()) {
            @Override
            public void execute(Runnable task) {
                Runnable start = () -> super.execute(task);
                attempt(start, start);
            }
        };
    }

    public static ThreadFactory factory(String name) {
        return work -> {
            Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Tries again to start the threads for which tasks wait. Each node calls this regularly. */
    public static void startWaiting() {
        for (Runnable start : WAITING) {
            if (WAITING.remove(start) && !attempt(start, start)) {
                return;
            }
        }
    }

    private static boolean attempt(Runnable now, Runnable later) {
        try {
            now.run();
            return true;
        } catch (OutOfMemoryError e) {
            // Only the message tells a limit of threads from a full heap, which may lose the task.
            if (!String.valueOf(e.getMessage()).contains("thread")) {
                throw e;
            }
            WAITING.add(later);
            return false;
        }
    }

    /**
     * Waits until a future has completed in any way, the time has passed, or the thread is interrupted. The thread then
     * stays interrupted.
     */
    public static void await(Future<?> event, long nanos) {
        try {
            event.get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (CancellationException | ExecutionException | TimeoutException e) {
            // The caller continues with what has happened so far.
        }
    }
}
