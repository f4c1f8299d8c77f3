package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.GossipDiscovery;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs blocking DNS lookups on daemon threads, which exist only while there is work. Thread-safe.
 */
public final class BackgroundResolver implements DnsCache.Resolver, AutoCloseable {

    /** Maximum number of lookups at a time. Further ones wait. */
    private static final int MAX_THREADS = 16;

    /** Maximum number of waiting lookups. Further ones fail. */
    private static final int MAX_WAITING = DnsCache.MAX_NAMES;

    /** Finds the addresses of a name. May block. */
    @FunctionalInterface
    public interface Lookup {
        List<InetAddress> find(String name) throws UnknownHostException;
    }

    private final Lookup lookup;
    private final ThreadPoolExecutor threads;

    public BackgroundResolver(Lookup lookup) {
        this.lookup = lookup;
        threads = new ThreadPoolExecutor(
                MAX_THREADS,
                MAX_THREADS,
                5,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_WAITING),
                new DefaultThreadFactory("gossip-bridge-names", true));
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns a resolver that finds only the {@link AllowedAddresses} of instances. */
    public static BackgroundResolver forInstances(GossipDiscovery node) {
        return new BackgroundResolver(
                name -> AllowedAddresses.of(name, node.self().address()));
    }

    @Override
    public void lookUp(String host, Consumer<List<InetAddress>> listener) {
        try {
            threads.execute(ThreadFailureGuard.task(() -> listener.accept(find(host))));
        } catch (RejectedExecutionException e) {
            listener.accept(List.of());
        }
    }

    private List<InetAddress> find(String host) {
        try {
            return lookup.find(host);
        } catch (UnknownHostException | RuntimeException e) {
            return List.of();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
