package io.gossipdiscovery.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelFactory;
import io.netty.channel.EventLoop;
import io.netty.channel.PreferHeapByteBufAllocator;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.FastThreadLocalThread;

import org.jspecify.annotations.Nullable;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The event loop of one node, with one daemon thread. Other nodes in the JVM and the web server of
 * the application have their own, so they cannot delay it. Thread-safe.
 */
public final class EventLoopThread implements Executor, AutoCloseable {
    /** Maximum time that {@link #close} waits, once for the sockets and once for the thread. */
    private static final long CLOSE_MILLIS = 2_000;

    /**
     * Allocates buffers for packets on the heap, without a pool. Netty's pool costs startup time
     * and memory, and a node sends only a few packets per second.
     */
    static final ByteBufAllocator BUFFERS =
            new PreferHeapByteBufAllocator(UnpooledByteBufAllocator.DEFAULT);

    static {
        // Give Netty a random machine id for channel names. Otherwise, Netty searches all network
        // interfaces for a MAC address, and logs a warning if there is none.
        byte[] id = new byte[8];
        new Random().nextBytes(id);
        String text = HexFormat.ofDelimiter(":").formatHex(id);
        System.getProperties().putIfAbsent("io.netty.machineId", text);
    }

    private final ChannelFactory<SocketChannel> sockets;
    private final EventLoop loop;
    private final ChannelGroup opened;
    private final LastHandler lastHandler;
    private final Counters counters = new Counters();
    private volatile @Nullable Thread thread;

    /**
     * Creates an event loop with the given socket factory, which tests replace to simulate
     * failures.
     *
     * @param sockets creates the sockets that connect to other nodes
     */
    EventLoopThread(ChannelFactory<SocketChannel> sockets) {
        this.sockets = sockets;
        ThreadFactory factory = task -> thread = daemon(task);
        loop = new SingleThreadIoEventLoop(null, factory, NioIoHandler.newFactory());
        opened = new DefaultChannelGroup(loop, true);
        lastHandler = new LastHandler(opened);
    }

    public static EventLoopThread open() {
        return new EventLoopThread(NioSocketChannel::new);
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

    /** Closes all sockets and ends the thread. Waits for both, unless called on the event loop. */
    @Override
    public void close() {
        // Close the channels first: Netty 4.2.17 may leave them open when it shuts a loop down.
        ChannelGroupFuture closing = opened.close();
        if (!isCurrentThread()) {
            closing.awaitUninterruptibly(CLOSE_MILLIS);
        }
        loop.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS);
        if (!isCurrentThread()) {
            loop.terminationFuture().awaitUninterruptibly(CLOSE_MILLIS);
        }
    }

    EventLoop loop() {
        return loop;
    }

    ChannelFactory<SocketChannel> sockets() {
        return sockets;
    }

    /** Returns the shared Netty handler that tracks open channels and logs socket errors. */
    LastHandler lastHandler() {
        return lastHandler;
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new FastThreadLocalThread(task, "gossip");
        thread.setDaemon(true);
        return thread;
    }
}
