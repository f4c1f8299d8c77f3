package io.gossipdiscovery.internal.transport;

import io.gossipdiscovery.internal.common.BackgroundLog;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The event loop of one node, which runs on one daemon thread. The thread is not shared with other
 * nodes in the JVM or with the application's web server, so their work cannot delay this node.
 * Thread-safe.
 */
public final class EventLoopThread implements Executor, AutoCloseable {
    /** Maximum time that {@link #close} waits for the thread to end. */
    private static final long CLOSE_MILLIS = 2_000;

    private static final Logger log = BackgroundLog.getLogger(EventLoopThread.class);

    private final OpenSockets sockets;
    private final EventLoop loop;
    private final Counters counters;
    private final CompletableFuture<Throwable> firstFailure = new CompletableFuture<>();

    /**
     * The error to report if the thread ends unexpectedly. It is allocated in advance, because the
     * usual cause is that memory has run out.
     */
    private final Throwable ended = new IllegalStateException("The event loop or its port has ended");

    private volatile @Nullable Thread thread;
    private volatile @Nullable Throwable fatalError;
    private volatile @Nullable Thread supervisor;
    private volatile boolean isClosing;

    EventLoopThread(OpenSockets sockets, Counters counters) {
        this.sockets = sockets;
        this.counters = counters;
        try {
            loop = newLoop(this::startThread, sockets);
            // Netty starts its thread with the first task. Start it now, so that a failure occurs
            // before a port is bound. Without the thread, nothing could close that port.
            loop.execute(() -> {});
        } catch (RuntimeException | Error e) {
            sockets.closeAll();
            throw e;
        }
    }

    /** Opens an event loop. Only its thread may write to the given counters. */
    public static EventLoopThread open(Counters counters) {
        return new EventLoopThread(new OpenSockets(), counters);
    }

    /**
     * Creates an event loop that no event loop group manages.
     *
     * <p>When a group's loops terminate, the group starts Netty's global executor thread, which
     * delays the JVM's exit by a second. But using a group is the only way to create a loop that
     * works in both Netty 4.1 and 4.2. So this method lets a group create the loop, takes the loop
     * for itself, and gives the group a dummy that never runs.
     */
    @SuppressWarnings("deprecation")
    private static EventLoop newLoop(Executor thread, OpenSockets sockets) {
        EventLoop[] created = new EventLoop[1];
        new io.netty.channel.nio.NioEventLoopGroup(1, thread, sockets) {
            @Override
            protected EventLoop newChild(Executor executor, Object... arguments) throws Exception {
                created[0] = super.newChild(executor, arguments);
                return new DefaultEventLoop(executor);
            }
        };
        return created[0];
    }

    private void startThread(Runnable nettyLoop) {
        Thread started = new FastThreadLocalThread(() -> run(nettyLoop), "gossip") {
            // Otherwise BlockHound forbids reading SecureRandom, which encryption needs.
            @Override
            public boolean permitBlockingCalls() {
                return true;
            }
        };
        started.setDaemon(true);
        thread = started;
        started.start();
    }

    private void run(Runnable nettyLoop) {
        try {
            nettyLoop.run();
            Throwable cause = loop.terminationFuture().cause();
            failUnlessClosing(cause != null ? cause : ended);
            // Netty may leave sockets open, even after a normal shutdown.
            sockets.closeAll();
        } catch (RuntimeException | Error e) {
            failUnlessClosing(e);
        }
    }

    private void failUnlessClosing(Throwable cause) {
        if (!isClosing) {
            failedFatally(cause);
        }
    }

    /**
     * Registers a listening channel, and treats its unexpected closing as a fatal error of the
     * node. Must be called on the event loop.
     */
    void registerPort(Channel channel) {
        channel.closeFuture().addListener(closed -> failUnlessClosing(ended));
        loop.register(channel);
    }

    /** Handles an exception from a channel. Ordinary network errors are not counted as failures. */
    void channelFailed(Throwable cause) {
        if (cause instanceof IOException
                || cause instanceof ChannelException
                || cause instanceof UnsupportedAddressTypeException) {
            log.debug("A socket failed", cause);
        } else {
            failed(cause);
        }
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

    /**
     * Records a fatal error and wakes the supervisor thread, which then replaces this event loop.
     * This allocates nothing, so it works after an {@link OutOfMemoryError}.
     */
    public void failedFatally(Throwable e) {
        if (fatalError == null) {
            fatalError = e;
        }
        LockSupport.unpark(supervisor);
    }

    /**
     * Returns the error that has made this event loop unusable, or null if there is none. Besides
     * an error that ended the thread, this can be an {@link OutOfMemoryError} in a task, which may
     * have left the protocol's state inconsistent.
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
        return () -> runGuarded(task);
    }

    void runGuarded(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            failed(e);
        }
    }

    /**
     * Returns the stack trace of the event loop's thread, or an empty list if the thread is not
     * running.
     */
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
        shutDown();
        return awaitEnd();
    }

    private void shutDown() {
        isClosing = true;
        loop.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private boolean awaitEnd() throws InterruptedException {
        Thread started = thread;
        if (started != null) {
            started.join(CLOSE_MILLIS);
            if (started.isAlive()) {
                return false;
            }
        }
        sockets.closeAll();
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
    public Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return loop.schedule(task, delay, unit);
    }

    /** Closes all sockets and ends the thread. Waits for both, unless called on the event loop. */
    @Override
    public void close() {
        shutDown();
        if (isCurrentThread()) {
            return;
        }
        boolean isInterrupted = Thread.interrupted();
        try {
            awaitEnd();
        } catch (InterruptedException e) {
            isInterrupted = true;
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    EventLoop loop() {
        return loop;
    }

    OpenSockets sockets() {
        return sockets;
    }
}
