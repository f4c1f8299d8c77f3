package io.gossipdiscovery.bridge.internal.registry;

import io.gossipdiscovery.bridge.internal.runtime.AllowedAddresses;
import io.gossipdiscovery.internal.common.LruMap;
import io.gossipdiscovery.model.Address;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Looks host names up in the background. Used on the event loop. */
public final class HostNameCache implements AutoCloseable {
    /**
     * Maximum number of cached host names. At the limit, the least recently used one is dropped.
     */
    private static final int MAX_NAMES = 8192;

    /** Maximum number of lookups at a time. Their threads run only while there is work. */
    private static final int THREADS = 4;

    /** The age after which a cached address is looked up again on its next use. */
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Map<String, Name> names = new LruMap<>(MAX_NAMES);
    private final Address node;
    private final AtomicLong version = new AtomicLong();
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(
                    THREADS,
                    THREADS,
                    5,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(MAX_NAMES),
                    new DefaultThreadFactory("gossip-bridge-names", true),
                    new ThreadPoolExecutor.DiscardPolicy());

    private static final class Name {
        long askedNanos;
        volatile @Nullable InetAddress address;
    }

    /**
     * Creates an empty cache.
     *
     * @param node the address of the local node, which determines whether names may resolve to
     *     addresses such as loopback
     */
    public HostNameCache(Address node) {
        this.node = node;
        threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Returns the last known IP address of a host, or null if it has not been resolved yet. Does
     * not block.
     */
    public @Nullable InetAddress address(String host) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        if (literal != null) {
            return literal;
        }
        long now = System.nanoTime();
        boolean isNew = !names.containsKey(host);
        Name name = names.computeIfAbsent(host, any -> new Name());
        if (isNew || now - name.askedNanos > REFRESH_NANOS) {
            name.askedNanos = now;
            threads.execute(() -> lookUp(host, name));
        }
        return name.address;
    }

    /** Returns a counter that increases whenever a host name resolves to a new address. */
    public long version() {
        return version.get();
    }

    private void lookUp(String host, Name name) {
        try {
            List<InetAddress> all = AllowedAddresses.of(host, node);
            InetAddress last = name.address;
            if (last == null || !all.contains(last)) {
                name.address = all.get(0);
                version.incrementAndGet();
            }
        } catch (UnknownHostException e) {
            // Keep the last known address, because a container's name stops resolving as soon as
            // the container stops.
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
