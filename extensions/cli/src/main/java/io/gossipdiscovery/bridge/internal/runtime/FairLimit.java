package io.gossipdiscovery.bridge.internal.runtime;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Limits the total weight of items, such as connections or buffers, that belong to several owners
 * (tenants). Above the limit, the oldest item of the owner with the highest total is evicted, so a
 * client that floods a server displaces only its own items. A single item may exceed the limit. Not
 * thread-safe.
 */
public final class FairLimit<T> {

    private final long limit;
    private final Consumer<T> evict;
    private final Map<Object, Share> byTenant = new LinkedHashMap<>();
    private final Map<T, Share> byItem = new HashMap<>();
    private long total;

    private final class Share {
        final Object tenant;

        /** The weight of each item, the oldest first. */
        final Map<T, Long> items = new LinkedHashMap<>();

        long weight;

        Share(Object tenant) {
            this.tenant = tenant;
        }
    }

    /**
     * Creates a limit without items.
     *
     * @param evict gets each item that has been removed to make room
     */
    public FairLimit(long limit, Consumer<T> evict) {
        this.limit = limit;
        this.evict = evict;
    }

    /**
     * Adds an item or changes its weight. An existing item keeps its place in the eviction order
     * unless its owner, {@code tenant}, changes.
     */
    public void put(Object tenant, T item, long weight) {
        if (byItem.get(item) != byTenant.get(tenant)) {
            remove(item);
        }
        Share share = byTenant.computeIfAbsent(tenant, any -> new Share(tenant));
        byItem.put(item, share);
        long added = weight - Objects.requireNonNullElse(share.items.put(item, weight), 0L);
        share.weight += added;
        total += added;
        while (total > limit && byItem.size() > 1) {
            Share heaviest = Collections.max(byTenant.values(), Comparator.comparingLong(it -> it.weight));
            T oldest = heaviest.items.keySet().iterator().next();
            remove(oldest);
            evict.accept(oldest);
        }
    }

    /** Removes an item if it is there. */
    public void remove(T item) {
        Share share = byItem.remove(item);
        if (share != null) {
            long weight = Objects.requireNonNull(share.items.remove(item));
            share.weight -= weight;
            total -= weight;
            if (share.items.isEmpty()) {
                byTenant.remove(share.tenant);
            }
        }
    }
}
