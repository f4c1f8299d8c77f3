package io.gossipdiscovery.transport;

import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.FastThreadLocalThread;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The event loop of one node, with one daemon thread. Other nodes in the JVM and the web server of
 * the application have their own, so they cannot delay it. Thread-safe.
 */
public final class EventLoopThread implements Executor, AutoCloseable {
    /** Maximum time that {@link #close} waits for the thread to end. */
    private static final long CLOSE_MILLIS = 2_000;

    /** Creates a socket for a connection to another node. */
    interface SocketFactory {
        SocketChannel open() throws IOException;
    }

    private final SocketFactory sockets;
    private final SingleThreadIoEventLoop loop;
    private final Set<LoopSocket<?>> openSockets = ConcurrentHashMap.newKeySet();
    private final Counters counters;
    private final CompletableFuture<Throwable> firstFailure = new CompletableFuture<>();
    private volatile @Nullable Thread thread;
    private volatile @Nullable Throwable fatalError;
    private volatile @Nullable Thread supervisor;
    private volatile @Nullable IoHandler ioHandler;

    /**
     * Creates an event loop with the given socket factory, which tests replace to simulate
     * failures.
     *
     * @param sockets creates the sockets that connect to other nodes
     */
    EventLoopThread(SocketFactory sockets, Counters counters) {
        this.sockets = sockets;
        this.counters = counters;
        ThreadFactory factory = task -> thread = daemon(task);
        IoHandlerFactory handlers =
                executor -> ioHandler = NioIoHandler.newFactory().newHandler(executor);
        loop =
                new SingleThreadIoEventLoop(null, factory, handlers) {
                    @Override
                    protected void run() {
                        try {
                            super.run();
                        } catch (RuntimeException | Error e) {
                            failedFatally(e);
                        } finally {
                            openSockets.forEach(LoopSocket::close);
                        }
                    }

                    @Override
                    protected Queue<Runnable> newTaskQueue(int maxTasks) {
                        return new ConcurrentLinkedQueue<>(); // Netty's own loads 30 more classes
                    }
                };
    }

    public static EventLoopThread open() {
        return new EventLoopThread(SocketChannel::open, new Counters());
    }

    /** Opens an event loop that continues the counters of this one, which must have ended. */
    public EventLoopThread openSuccessor() {
        return new EventLoopThread(sockets, counters);
    }

    public void rename(String name) {
        loop.execute(() -> Thread.currentThread().setName(name));
    }

    /** Returns whether the caller runs on this event loop. */
    public boolean isCurrentThread() {
        return loop.inEventLoop();
    }

    public Counters counters() {
        return counters;
    }

    /** Counts an unexpected exception. Called on the event loop. */
    public void failed(Throwable e) {
        if (e instanceof OutOfMemoryError) {
            failedFatally(e);
        }
        counters.add(Counters.Count.FAILURES, 1);
        firstFailure.complete(e);
    }

    /** Records that the state of this event loop cannot be trusted any more. Needs no memory. */
    public void failedFatally(Throwable e) {
        if (fatalError == null) {
            fatalError = e;
        }
        LockSupport.unpark(supervisor);
    }

    /**
     * Returns the error that has ended the thread, or the {@link OutOfMemoryError} that has
     * interrupted a task at an unknown point. Null if there was neither.
     */
    public @Nullable Throwable fatalError() {
        return fatalError;
    }

    /** Names the thread to unpark after a {@link #fatalError}. */
    public void setSupervisor(Thread supervisor) {
        this.supervisor = supervisor;
    }

    /** Wraps a task, so that its exception goes to {@link #failed}. Netty would drop it. */
    Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (Throwable e) {
                failed(e);
            }
        };
    }

    /** Returns what the thread is doing now. Empty if it does not run. */
    public List<StackTraceElement> stackTrace() {
        Thread started = thread;
        return started == null ? List.of() : List.of(started.getStackTrace());
    }

    /**
     * Closes this event loop, and also the sockets that a failing thread has left open.
     *
     * @return false if the thread is still running after two seconds
     */
    public boolean closeAfterFailure() throws InterruptedException {
        loop.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS);
        Thread started = thread;
        if (started != null) {
            started.join(CLOSE_MILLIS);
            if (started.isAlive()) {
                return false;
            }
        }
        openSockets.forEach(LoopSocket::closeSocket);
        Objects.requireNonNull(ioHandler)
                .destroy(); // a socket keeps its port until its selector closes
        return true;
    }

    /** Returns a future for the first exception that is passed to {@link #failed}. */
    public CompletableFuture<Throwable> firstFailure() {
        return firstFailure;
    }

    /** Returns the CPU time that this thread has used, or zero if the JVM does not measure it. */
    public Duration cpuTime() {
        Thread started = thread;
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        if (started == null || !threads.isThreadCpuTimeSupported()) {
            return Duration.ZERO;
        }
        return Duration.ofNanos(Math.max(0, threads.getThreadCpuTime(started.getId())));
    }

    /**
     * Runs a task on the event loop.
     *
     * @throws java.util.concurrent.RejectedExecutionException if the event loop has ended
     */
    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }

    /** Runs a task on the event loop after a delay, unless the event loop has ended by then. */
    public void schedule(Runnable task, long seconds) {
        loop.schedule(task, seconds, TimeUnit.SECONDS);
    }

    /** Closes all sockets and ends the thread. Waits for both, unless called on the event loop. */
    @Override
    public void close() {
        loop.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS);
        if (!isCurrentThread()) {
            loop.terminationFuture().awaitUninterruptibly(CLOSE_MILLIS);
        }
    }

    SingleThreadIoEventLoop loop() {
        return loop;
    }

    SocketChannel newSocket() throws IOException {
        return sockets.open();
    }

    /** Returns the sockets that are closed when this event loop ends. */
    Set<LoopSocket<?>> openSockets() {
        return openSockets;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new FastThreadLocalThread(task, "gossip");
        thread.setDaemon(true);
        return thread;
    }
}
