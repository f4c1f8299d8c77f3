package io.gossipdiscovery.internal.node;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads of a node besides its event loop. All are daemons and end if they have no work. After
 * {@link #close}, they ignore tasks.
 */
final class Threads {
    private static final Logger log = LoggerFactory.getLogger(Node.class);

    private static final long IDLE_SECONDS = 10;

    /** Maximum time that {@link #close} waits for a running task of each executor. */
    private static final long CLOSE_MILLIS = 1_000;

    /** Background queue length at which further log lines are dropped. */
    private static final int MAX_WAITING = 1024;

    /** Number of lost instances that are checked at the same time. The others wait. */
    private static final int MAX_CHECKS = 16;

    private final int port;
    private final ExecutorService events;
    private final ExecutorService questions;
    private final ExecutorService watchers;
    private final ExecutorService futures;
    private final ScheduledThreadPoolExecutor background;
    private final ScheduledThreadPoolExecutor seeds;
    private final ScheduledThreadPoolExecutor checks;

    Threads(int port) {
        this.port = port;
        events = newCallbackThread("subscribers");
        questions = newCallbackThread("questions");
        watchers = newCallbackThread("watchers");
        futures =
                new ThreadPoolExecutor(
                        0,
                        Integer.MAX_VALUE,
                        IDLE_SECONDS,
                        TimeUnit.SECONDS,
                        new SynchronousQueue<>(),
                        task -> new NodeThread(this, task, "gossip-futures-" + port),
                        (task, closed) -> task.run());
        background = executor("gossip-background-" + port);
        seeds = executor("gossip-seeds-" + port);
        checks = executor("gossip-checks-" + port);
        checks.setCorePoolSize(MAX_CHECKS);
    }

    /** Returns a new executor with one thread. The caller must shut it down. */
    ExecutorService newCallbackThread(String name) {
        return executor("gossip-" + name + "-" + port);
    }

    /** Returns the thread for the subscribers of {@link NodeMessaging#subscribe}. */
    ExecutorService events() {
        return events;
    }

    /** Returns the thread for the handlers of {@link NodeMessaging#answer}. */
    Executor questions() {
        return questions;
    }

    /** Returns the thread for watchers of the catalog. */
    Executor watchers() {
        return watchers;
    }

    /**
     * Returns the executor that completes the futures of the application. If code of the
     * application blocks one of its threads, it starts another. After {@link #close}, it runs tasks
     * on the calling thread.
     */
    Executor futures() {
        return futures;
    }

    /** Returns the executor for short tasks that may block, such as writing a log line. */
    ScheduledExecutorService background() {
        return background;
    }

    /** Returns the executor for look-ups of seeds, which may block for long. */
    ScheduledExecutorService seeds() {
        return seeds;
    }

    /** Returns the threads that connect to lost instances. */
    Executor checks() {
        return checks;
    }

    /** Writes a log line in the background, because a log that blocks must not stop the node. */
    void log(Runnable line) {
        if (background.getQueue().size() < MAX_WAITING) {
            background.execute(line);
        }
    }

    void warn(String message, Object... arguments) {
        log(() -> log.warn(message, arguments));
    }

    /** Runs a shutdown task on its own thread, so that {@link #close} does not interrupt it. */
    void runInNewThread(Runnable task) {
        Thread thread = new Thread(task, "gossip-close-" + port);
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns whether the current thread belongs to one of this node's executors. */
    boolean isCurrent() {
        return Thread.currentThread() instanceof NodeThread thread && thread.owner == this;
    }

    /**
     * Ends all threads. Waits a moment for running tasks, except for look-ups of seeds and checks
     * of instances.
     */
    void close() {
        seeds.shutdownNow();
        checks.shutdownNow();
        futures.shutdown(); // not interrupted: the application may continue its own work there
        List<ExecutorService> ending = List.of(background, events, questions, watchers);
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

    private ScheduledThreadPoolExecutor executor(String name) {
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(
                        1,
                        task -> new NodeThread(this, task, name),
                        new ThreadPoolExecutor.DiscardPolicy());
        executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return executor;
    }

    private static final class NodeThread extends Thread {
        private final Threads owner;

        NodeThread(Threads owner, Runnable task, String name) {
            super(task, name);
            this.owner = owner;
            setDaemon(true);
        }
    }
}
