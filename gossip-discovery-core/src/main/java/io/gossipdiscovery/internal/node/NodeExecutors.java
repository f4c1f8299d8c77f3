package io.gossipdiscovery.internal.node;

import io.gossipdiscovery.internal.catalog.PortCheckScheduler;
import io.gossipdiscovery.internal.common.DaemonThreads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The executors of a node, apart from its event loop. Their threads are daemons and terminate when idle. Tasks
 * submitted after {@link #close} are ignored, except by {@link #futures}. If the JVM cannot start a thread, tasks are
 * queued until it can, see {@link DaemonThreads}.
 *
 * <p>Non-blocking tasks share the {@link #background} thread. Tasks that may block, including all application code, run
 * on separate threads so that they cannot delay unrelated work. Port checks share a fixed-size pool, because their
 * number grows with the size of an outage.
 */
final class NodeExecutors {

    /** Maximum time that {@link #close} waits for a running task of each executor. */
    private static final long CLOSE_MILLIS = 1_000;

    /** Maximum time to wait for the event loop, or for another thread to close the node. */
    private static final long WAIT_SECONDS = 5;

    /** The number of threads for the blocking steps of port checks. Further steps are queued. */
    private static final int BLOCKING_CHECK_THREADS = 2;

    private final int port;

    /** The thread for the subscribers of {@link NodeMessaging#subscribe}. */
    final ExecutorService events;

    /**
     * The thread pool that runs watchers and query handlers. It starts another thread if all are busy. Each
     * watcher or handler uses at most one thread at a time.
     */
    final ExecutorService callbacks;

    /**
     * The executor that completes the futures which the node returns to the application.
     * The executor starts an additional thread if an application callback blocks. After {@link
     * #close}, tasks run on the calling thread.
     */
    final ThreadPoolExecutor futures;

    /** The pool for lookups of seeds, which uses one thread for each running lookup. */
    final ExecutorService seeds;

    /**
     * The pool for the steps of a port check that may block: name lookups and the
     * application's proxy selector. {@link PortCheckScheduler} limits the length
     * of its queue.
     */
    final ScheduledThreadPoolExecutor blockingChecks;

    /** The thread for timers and other short tasks of the node, which must not block. */
    final ScheduledThreadPoolExecutor background;

    /** The thread that reads the key file. */
    final ScheduledThreadPoolExecutor keyFile;

    NodeExecutors(int port) {
        this.port = port;
        events = executor("subscribers");
        callbacks = growingPool("callbacks");
        futures = growingPool("futures");
        futures.setRejectedExecutionHandler((task, closed) -> task.run());
        seeds = growingPool("seeds");
        blockingChecks = executor("checks");
        blockingChecks.setCorePoolSize(BLOCKING_CHECK_THREADS);

        background = executor("background");
        keyFile = executor("keys");
    }

    /** Runs a shutdown task on its own thread, so that {@link #close} does not interrupt it. */
    void runInNewThread(Runnable task) {
        DaemonThreads.factory("gossip-close-" + port).newThread(task).start();
    }

    /** Returns whether the current thread belongs to one of this node's executors. */
    boolean isCurrent() {
        return Thread.currentThread() instanceof NodeThread thread && thread.owner == this;
    }

    /**
     * Ends all threads. Waits a moment for running tasks, except for those that wait for the
     * network or for a file.
     */
    void close() {
        seeds.shutdownNow();
        keyFile.shutdown();
        blockingChecks.shutdownNow();

        // Do not interrupt these threads, because application code may be running on them.
        futures.shutdown();
        DaemonThreads.startWaiting(); // retry thread starts, so that pending futures complete
        List<ExecutorService> ending = List.of(background, events, callbacks);
        ending.forEach(ExecutorService::shutdown);
        if (isCurrent()) {
            return;
        }
        try {
            for (ExecutorService executor : ending) {
                executor.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        ending.forEach(ExecutorService::shutdownNow);
    }

    /**
     * Waits up to {@link #WAIT_SECONDS} for the future. An interrupt does not end the wait, and the
     * interrupt flag stays set.
     */
    static void await(CompletableFuture<Void> event) {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
        boolean isInterrupted = false;
        while (!event.isDone() && endNanos - System.nanoTime() > 0) {
            DaemonThreads.await(event, endNanos - System.nanoTime());
            isInterrupted |= Thread.interrupted();
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private ThreadPoolExecutor growingPool(String name) {
        return DaemonThreads.withoutQueue(task -> new NodeThread(this, task, name), Integer.MAX_VALUE);
    }

    /** Returns a new executor with one thread. The caller must shut it down. */
    ScheduledThreadPoolExecutor executor(String name) {
        ScheduledThreadPoolExecutor executor = DaemonThreads.scheduler(task -> new NodeThread(this, task, name));
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return executor;
    }

    private static final class NodeThread extends Thread {
        private final NodeExecutors owner;

        NodeThread(NodeExecutors owner, Runnable task, String name) {
            super(task, "gossip-" + name + "-" + owner.port);
            this.owner = owner;
            setDaemon(true);
        }
    }
}
