package io.gossipdiscovery.internal.common;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates executors with daemon threads, which end after 10 s without tasks.
 *
 * <p>If the process has reached its limit of threads, these executors do not throw. Their tasks
 * wait until {@link #startWaiting} can start the thread, so a shortage only delays them.
 */
public final class DaemonThreads {
    private static final long IDLE_SECONDS = 10;

    /** The threads that could not start. Their executors count them, which limits their number. */
    private static final Queue<Daemon> WAITING = new ConcurrentLinkedQueue<>();

    private DaemonThreads() {}

    /**
     * Returns an executor whose thread has the given name. After shutdown, it ignores new tasks.
     */
    public static ScheduledThreadPoolExecutor named(String name) {
        return scheduler(task -> new Daemon(task, name));
    }

    /** Returns an executor like {@link #named}, whose thread the factory creates. */
    public static ScheduledThreadPoolExecutor scheduler(ThreadFactory threads) {
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(1, threads, new ThreadPoolExecutor.DiscardPolicy());
        executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }

    /**
     * Returns an executor that gives each task a thread at once. It ignores a task if all threads
     * are busy, or after shutdown.
     */
    public static ThreadPoolExecutor withoutQueue(ThreadFactory threads, int maxThreads) {
        return new ThreadPoolExecutor(
                0,
                maxThreads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                threads,
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Tries again to start the threads that wait. The supervisor of each node calls this. */
    public static void startWaiting() {
        Daemon next = WAITING.poll();
        while (next != null && next.tryStart()) {
            next = WAITING.poll();
        }
    }

    /** A daemon thread that waits for {@link #startWaiting} if it cannot start at once. */
    public static class Daemon extends Thread {
        public Daemon(Runnable task, String name) {
            super(task, name);
            setDaemon(true);
        }

        @Override
        public final void start() {
            tryStart();
        }

        private boolean tryStart() {
            try {
                super.start();
                return true;
            } catch (OutOfMemoryError e) {
                WAITING.add(this); // a thread whose start has failed is still new
                return false;
            }
        }
    }
}
