package io.gossipdiscovery.bridge.internal.dns;

import io.gossipdiscovery.bridge.internal.registry.InstanceQuota;
import io.gossipdiscovery.bridge.internal.runtime.ThreadFailureGuard;
import io.gossipdiscovery.model.Instance;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Resolves the host names of instances in the background, and caches one IP address for each. DNS
 * responses need addresses, because a proxy that queries only the bridge could not follow a CNAME.
 * Used on the event loop.
 */
final class HostAddresses implements AutoCloseable {
    /** Minimum time between two lookups of a name. The JVM has a cache, too. */
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The maximum number of concurrent DNS lookups. Further lookups are queued, at most one per
     * host.
     */
    private static final int MAX_THREADS = 16;

    /**
     * Maximum number of concurrent DNS lookups for the instances of one client or site link, so
     * that its hanging lookups cannot occupy all threads.
     */
    private static final int MAX_PER_PARTY = 4;

    /** Finds the address of a name. May block. */
    @FunctionalInterface
    interface Resolver {
        InetAddress find(String name) throws UnknownHostException;
    }

    private final Map<String, Host> hosts = new HashMap<>();
    private final Map<String, PartyQueue> queues = new HashMap<>();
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

    /** The pending DNS lookups for the instances of one client or site link. Thread-safe. */
    private final class PartyQueue {
        private final Deque<Host> waiting = new ArrayDeque<>();
        private int workers;

        synchronized void add(Host host) {
            waiting.add(host);
            if (workers < MAX_PER_PARTY) {
                workers++;
                threads.execute(this::work);
            }
        }

        private void work() {
            for (Host host = next(); host != null && !threads.isShutdown(); host = next()) {
                ThreadFailureGuard.task(host).run();
            }
        }

        private synchronized @Nullable Host next() {
            workers -= waiting.isEmpty() ? 1 : 0;
            return waiting.poll();
        }

        /**
         * Drops the pending lookups of hosts that are not among the given names, and returns
         * whether the queue is idle.
         */
        synchronized boolean retain(Set<String> names) {
            waiting.removeIf(it -> !names.contains(it.name));
            return workers == 0;
        }
    }

    private final class Host implements Runnable {
        final String party;
        final String name;
        final boolean isName;
        volatile @Nullable InetAddress address;
        volatile boolean isAsked;
        long askedNanos;

        Host(Instance instance, long nowNanos) {
            name = instance.host();
            party = InstanceQuota.partyOf(instance);
            address = NetUtil.createInetAddressFromIpAddressString(name);
            isName = address == null;
            askedNanos = nowNanos - REFRESH_NANOS;
        }

        void refresh(long nowNanos) {
            if (isName && !isAsked && nowNanos - askedNanos >= REFRESH_NANOS) {
                isAsked = true;
                askedNanos = nowNanos;
                queues.computeIfAbsent(party, any -> new PartyQueue()).add(this);
            }
        }

        @Override
        public void run() {
            try {
                address = resolver.find(name);
            } catch (UnknownHostException e) {
                // Keep the last known address, because the instance is still listed and the
                // resolver may just be down.
            } finally {
                isAsked = false;
            }
        }
    }

    HostAddresses(Resolver resolver) {
        this.resolver = resolver;
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Returns the cached IP address of an instance's host, or null if none is known yet. Starts a
     * DNS lookup in the background if the cache entry is due for a refresh.
     */
    @Nullable InetAddress get(Instance instance, long nowNanos) {
        Host host = hosts.computeIfAbsent(instance.host(), any -> new Host(instance, nowNanos));
        InetAddress known = host.address;
        host.refresh(nowNanos);
        return known;
    }

    /**
     * Limits the cache to the hosts of the given instances, and starts resolving the hosts that are
     * not cached yet.
     */
    void keep(List<Instance> instances, long nowNanos) {
        Set<String> names = instances.stream().map(Instance::host).collect(Collectors.toSet());
        hosts.keySet().retainAll(names);
        queues.values().removeIf(it -> it.retain(names));
        instances.stream()
                .filter(it -> !hosts.containsKey(it.host()))
                .forEach(it -> get(it, nowNanos));
    }

    /** Stops the lookup threads. May be called from any thread. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
