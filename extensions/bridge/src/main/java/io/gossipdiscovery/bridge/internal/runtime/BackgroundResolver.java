package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.GossipDiscovery;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking DNS lookups on daemon threads, which exist only while there is work. Each tenant
 * gets only a share of the threads, so that its hanging lookups do not delay the others.
 * Thread-safe.
 */
public final class BackgroundResolver implements DnsCache.Resolver, AutoCloseable {

    /** Maximum number of lookups at a time. Further ones wait. */
    private static final int MAX_THREADS = 16;

    /** Maximum number of lookups at a time for one tenant. */
    private static final int MAX_PER_TENANT = 4;

    /** Maximum number of waiting lookups of one tenant. Further ones fail. */
    private static final int MAX_WAITING = DnsCache.MAX_NAMES;

    /** Finds the addresses of a name. May block. */
    @FunctionalInterface
    public interface Lookup {
        List<InetAddress> find(String name) throws UnknownHostException;
    }

    private static final class TenantQueue {
        final Queue<Runnable> waiting = new ArrayDeque<>();
        int workers;
    }

    private final Map<String, TenantQueue> queues = new HashMap<>();
    private final Lookup lookup;
    private final ThreadPoolExecutor threads;

    public BackgroundResolver(String threadName, Lookup lookup) {
        this.lookup = lookup;
        threads = new ThreadPoolExecutor(
                MAX_THREADS,
                MAX_THREADS,
                5,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory(threadName, true),
                new ThreadPoolExecutor.DiscardPolicy());
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns a resolver that finds only the {@link AllowedAddresses} of instances. */
    public static BackgroundResolver forInstances(GossipDiscovery node) {
        return new BackgroundResolver(
                "gossip-bridge-names",
                name -> AllowedAddresses.of(name, node.self().address()));
    }

    @Override
    public synchronized void lookUp(String tenant, String host, Consumer<List<InetAddress>> listener) {
        TenantQueue queue = queues.computeIfAbsent(tenant, any -> new TenantQueue());
        if (queue.waiting.size() >= MAX_WAITING) {
            listener.accept(List.of());
            return;
        }
        queue.waiting.add(ThreadFailureGuard.task(() -> listener.accept(find(host))));
        if (queue.workers < MAX_PER_TENANT) {
            queue.workers++;
            threads.execute(() -> work(tenant, queue));
        }
    }

    private List<InetAddress> find(String host) {
        try {
            return lookup.find(host);
        } catch (UnknownHostException | RuntimeException e) {
            return List.of();
        }
    }

    private void work(String tenant, TenantQueue queue) {
        Runnable task;
        while (!threads.isShutdown() && (task = next(tenant, queue)) != null) {
            task.run();
        }
    }

    private synchronized @Nullable Runnable next(String tenant, TenantQueue queue) {
        if (queue.waiting.isEmpty() && --queue.workers == 0) {
            queues.remove(tenant);
        }
        return queue.waiting.poll();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
