package io.gossipdiscovery.spring.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The local caches that have one shared name. Usually that is one cache, but each cache manager may
 * have its own. Thread-safe.
 */
final class CacheGroup {
    /**
     * Set while a shared cache calls the cache that it wraps, which may contain a shared cache too.
     */
    private final ThreadLocal<Boolean> isDelegating = new ThreadLocal<>();

    /** Changes from all instances, this one included. */
    final RecentChanges changes = new RecentChanges();

    /** Changes from other instances only. */
    final RecentChanges remoteChanges = new RecentChanges();

    private final String name;
    private final Consumer<Eviction> others;
    private final Map<Object, Cache> byManager = new ConcurrentHashMap<>();

    /**
     * Creates a group without caches.
     *
     * @param others sends an eviction to all other instances
     */
    CacheGroup(String name, Consumer<Eviction> others) {
        this.name = name;
        this.others = others;
    }

    /** Adds the cache that a manager has returned, in place of its earlier one. */
    void add(Object manager, Cache cache) {
        if (byManager.get(manager) != cache) {
            byManager.put(manager, cache);
        }
    }

    /** Applies the eviction of another instance. A null key clears the caches. */
    void evictHere(@Nullable Object key) {
        // Recorded first, so that a running load sees that its value is stale.
        remoteChanges.add(key);
        changes.add(key);
        byManager.values().forEach(cache -> evict(cache, key));
    }

    /** Tells the other instances to evict a key. A null key clears their caches. */
    void evictOnOthers(@Nullable Object key) {
        others.accept(new Eviction(name, key));
    }

    /** Evicts a key, or all if it is null, without telling other instances. */
    void evict(Cache cache, @Nullable Object key) {
        delegate(
                () -> {
                    if (key == null) {
                        cache.clear();
                    } else {
                        cache.evict(key);
                    }
                    return true;
                });
    }

    /** Stores a value without telling other instances. */
    void put(Cache cache, Object key, @Nullable Object value) {
        delegate(
                () -> {
                    cache.put(key, value);
                    return true;
                });
    }

    /** Calls a wrapped cache. A shared cache inside it then does nothing of its own. */
    <T> T delegate(Supplier<T> call) {
        isDelegating.set(true);
        try {
            return call.get();
        } finally {
            isDelegating.remove();
        }
    }

    boolean isDelegating() {
        return isDelegating.get() != null;
    }
}
