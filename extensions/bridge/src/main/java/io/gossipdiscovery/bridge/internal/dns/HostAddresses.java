package io.gossipdiscovery.bridge.internal.dns;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Knows one address for the host of each instance. Looks names up in the background, because a
 * proxy that asks only the bridge could not follow a CNAME. Used on the event loop.
 */
final class HostAddresses implements AutoCloseable {
    /** Minimum time between two look-ups of a name. The JVM has a cache, too. */
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Maximum number of look-ups at a time. The others wait, at most one for each host. */
    private static final int MAX_THREADS = 4;

    /** Finds the address of a name. May block. */
    @FunctionalInterface
    interface Resolver {
        InetAddress find(String name) throws UnknownHostException;
    }

    private final Map<String, Host> hosts = new HashMap<>();
    private final Resolver resolver;
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(
                    MAX_THREADS,
                    MAX_THREADS,
                    10,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    new DefaultThreadFactory("gossip-bridge-names", true),
                    new ThreadPoolExecutor.DiscardPolicy());

    private final class Host implements Runnable {
        final String name;
        final boolean isName;
        volatile @Nullable InetAddress address;
        volatile boolean isAsked;
        long askedNanos;

        Host(String name, long nowNanos) {
            this.name = name;
            address = NetUtil.createInetAddressFromIpAddressString(name);
            isName = address == null;
            askedNanos = nowNanos - REFRESH_NANOS;
        }

        void refresh(long nowNanos) {
            if (isName && !isAsked && nowNanos - askedNanos >= REFRESH_NANOS) {
                isAsked = true;
                askedNanos = nowNanos;
                threads.execute(this);
            }
        }

        @Override
        public void run() {
            try {
                address = resolver.find(name);
            } catch (UnknownHostException e) {
                // The last address stays: the instance is still listed, and the resolver may be
                // down.
            } finally {
                isAsked = false;
            }
        }
    }

    HostAddresses(Resolver resolver) {
        this.resolver = resolver;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns the last known address, or null. Begins a look-up if the last one is old. */
    @Nullable InetAddress get(String name, long nowNanos) {
        Host host = hosts.computeIfAbsent(name, any -> new Host(name, nowNanos));
        InetAddress known = host.address;
        host.refresh(nowNanos);
        return known;
    }

    /** Begins to look up the new ones among these hosts, and forgets all other hosts. */
    void keep(Set<String> names, long nowNanos) {
        if (hosts.keySet().retainAll(names)) {
            threads.getQueue()
                    .removeIf(it -> it instanceof Host host && !names.contains(host.name));
        }
        names.stream().filter(it -> !hosts.containsKey(it)).forEach(it -> get(it, nowNanos));
    }

    /** Ends the threads. Any thread may call it. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
