package io.gossipdiscovery.bridge.internal.runtime;

import io.gossipdiscovery.internal.common.LruMap;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Remembers the addresses of host names, so that an event loop never waits for DNS. A failed lookup
 * keeps the last addresses, because a host may be reachable while DNS is down. The cache has no
 * clock or thread of its own, and only one thread may use it.
 */
public final class DnsCache {

    /** Maximum number of cached names. At the limit, the least recently used one is dropped. */
    static final int MAX_NAMES = 32_768;

    /** Looks host names up without blocking. */
    @FunctionalInterface
    public interface Resolver {

        /**
         * Starts a lookup.
         *
         * @param listener gets the addresses on any thread, or an empty list if the lookup fails
         */
        void lookUp(String host, Consumer<List<InetAddress>> listener);
    }

    private final Map<String, Name> names = new LruMap<>(MAX_NAMES);
    private final Resolver resolver;
    private final long refreshNanos;

    private final class Name {
        volatile List<InetAddress> addresses = List.of();
        volatile boolean isAsking;
        long askedNanos;

        void found(List<InetAddress> all) {
            if (!all.isEmpty()) {
                List<InetAddress> next = new ArrayList<>(all);
                int place = addresses.isEmpty() ? -1 : next.indexOf(addresses.get(0));
                Collections.swap(next, 0, Math.max(place, 0));
                addresses = List.copyOf(next);
            }
            isAsking = false;
        }
    }

    /**
     * Creates an empty cache.
     *
     * @param refresh the minimum time between two lookups of a name
     */
    public DnsCache(Resolver resolver, Duration refresh) {
        this.resolver = resolver;
        this.refreshNanos = refresh.toNanos();
    }

    /**
     * Returns the known addresses of a host name or IP address, and starts a lookup if one is due.
     * The first address stays first for as long as the name has it, even if DNS rotates them.
     */
    public List<InetAddress> get(String host, long nowNanos) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        if (literal != null) {
            return List.of(literal);
        }
        boolean isNew = !contains(host);
        Name name = names.computeIfAbsent(host, any -> new Name());
        if (isNew || !name.isAsking && nowNanos - name.askedNanos >= refreshNanos) {
            name.isAsking = true;
            name.askedNanos = nowNanos;
            resolver.lookUp(host, name::found);
        }
        return name.addresses;
    }

    /** Returns whether a lookup of the name has been started. */
    public boolean contains(String host) {
        return names.containsKey(host);
    }

    /** Forgets all other names, so that one which returns does not get its former addresses. */
    public void retain(Set<String> hosts) {
        names.keySet().retainAll(hosts);
    }
}
