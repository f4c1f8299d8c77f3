package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.access.ServicePatterns;
import io.gossipdiscovery.bridge.internal.runtime.BridgeContext;
import io.gossipdiscovery.spi.TcpProbe;
import io.gossipdiscovery.spi.TcpProbe.Result;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Connects to the port of each client, and closes the connection at once: an idle one blocks some
 * servers. Does so once a second, and when the client's connection to the bridge closes. Used on
 * the event loop.
 */
public final class ClientPortMonitor {
    private static final int TIMEOUT_MILLIS = (int) TcpProbe.USUAL_TIMEOUT.toMillis();
    private static final long INTERVAL_MILLIS = 1000;

    /** With more clients than this, those that keep a connection open are probed less often. */
    private static final int PROBES_PER_SECOND = 500;

    /** Maximum number of probes at a time. Others wait. */
    private static final int MAX_RUNNING = 256;

    /** The waits before the probes of a series. A killed process may still accept the first. */
    private static final long[] SERIES_MILLIS = {0, 50, 150};

    private final EventLoop loop;
    private final HostNameCache names;
    private final ServicePatterns notProbed;
    private final Bootstrap bootstrap;
    private final Registry registry;
    private final Map<Lease, Target> targets = new HashMap<>();
    private final Map<Channel, Set<Target>> byConnection = new HashMap<>();
    private final Deque<Target> waiting = new ArrayDeque<>();
    private int running;

    /** The probes of one lease. */
    private static final class Target {
        final Lease lease;

        /** The connection on which the client has last spoken, while it is open. */
        @Nullable Channel connection;

        /** Null while a probe waits or runs. */
        @Nullable Future<?> timer;

        /** The position of the next probe in the series. */
        int step;

        Target(Lease lease) {
            this.lease = lease;
        }
    }

    @ChannelHandler.Sharable
    private static final class Silent extends ChannelInboundHandlerAdapter {}

    /** Creates the monitor, and the registry whose leases it probes. */
    public ClientPortMonitor(BridgeContext context, HostNameCache names) {
        this.names = names;
        loop = context.loop();
        notProbed = new ServicePatterns(context.config().noProbe());
        registry = new Registry(context.node(), context.counters(), this::add, System.nanoTime());
        bootstrap =
                new Bootstrap()
                        .group(loop)
                        .channel(NioSocketChannel.class)
                        .disableResolver()
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, TIMEOUT_MILLIS)
                        .option(ChannelOption.AUTO_READ, false)
                        .handler(new Silent());
    }

    public Registry registry() {
        return registry;
    }

    private void add(Lease lease) {
        if (lease.instance().port() != 0 && !notProbed.matches(lease.instance().service())) {
            Target target = new Target(lease);
            targets.put(lease, target);
            scheduleNext(target);
        }
    }

    /** Records the connection of a heartbeat or a registration. */
    public void heard(Lease lease, Channel connection) {
        Target target = targets.get(lease);
        if (target == null) {
            return;
        }
        if (target.connection != connection) {
            unlink(target);
            target.connection = connection;
            boolean isNew = !byConnection.containsKey(connection);
            byConnection.computeIfAbsent(connection, any -> new HashSet<>()).add(target);
            if (isNew) {
                connection.closeFuture().addListener(done -> closed(connection));
            }
        }
        if (lease.port.verdict() == PortState.Verdict.REFUSED) {
            startSeries(target);
        }
    }

    private void unlink(Target target) {
        Set<Target> others = byConnection.get(target.connection);
        if (others != null) {
            others.remove(target);
        }
    }

    private void closed(Channel connection) {
        for (Target target : Objects.requireNonNull(byConnection.remove(connection))) {
            target.connection = null;
            startSeries(target);
        }
    }

    private void startSeries(Target target) {
        target.step = 0;
        if (target.timer != null) {
            target.timer.cancel(false);
            scheduleNext(target);
        }
    }

    private void scheduleNext(Target target) {
        if (loop.isShuttingDown()) {
            return;
        }
        boolean isUrgent = target.step < SERIES_MILLIS.length;
        long millis = isUrgent ? SERIES_MILLIS[target.step++] : interval(target);
        target.timer = loop.schedule(() -> due(target, isUrgent), millis, TimeUnit.MILLISECONDS);
    }

    private long interval(Target target) {
        return target.connection == null || target.lease.port.isFailing()
                ? INTERVAL_MILLIS
                : Math.max(INTERVAL_MILLIS, 1000L * targets.size() / PROBES_PER_SECOND);
    }

    private void due(Target target, boolean isUrgent) {
        target.timer = null;
        if (isUrgent) {
            waiting.addFirst(target);
        } else {
            waiting.addLast(target);
        }
        startWaiting();
    }

    private void startWaiting() {
        while (running < MAX_RUNNING && !waiting.isEmpty() && !loop.isShuttingDown()) {
            Target target = waiting.removeFirst();
            if (target.lease.isEnded) {
                unlink(target);
                targets.remove(target.lease);
            } else {
                probe(target);
            }
        }
    }

    private void probe(Target target) {
        InetAddress named = names.address(target.lease.instance().host());
        InetAddress address = named != null ? named : HostNameCache.literal(target.lease.ip);
        if (address == null) {
            scheduleNext(target);
            return;
        }
        running++;
        ChannelFuture connect =
                bootstrap.connect(new InetSocketAddress(address, target.lease.instance().port()));
        connect.addListener(
                done -> {
                    Result result = connect.isSuccess() ? close(connect) : failure(done.cause());
                    // If Netty cannot open a socket, it calls this on another thread.
                    if (!loop.isShuttingDown()) {
                        loop.execute(() -> ended(target, result));
                    }
                });
    }

    private static Result close(ChannelFuture connect) {
        Channel channel = connect.channel();
        Result result = Result.ofConnection(channel.localAddress(), channel.remoteAddress());
        channel.close();
        return result;
    }

    /** Netty reports a timeout as a subclass of the exception for a refused connection. */
    static Result failure(Throwable cause) {
        return cause instanceof ConnectTimeoutException ? Result.NO_REPLY : Result.ofFailure(cause);
    }

    private void ended(Target target, Result result) {
        running--;
        scheduleNext(target);
        registry.probed(target.lease, result);
        startWaiting();
    }
}
