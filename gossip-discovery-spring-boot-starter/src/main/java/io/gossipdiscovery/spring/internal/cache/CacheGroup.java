package io.gossipdiscovery.spring.internal.cache;

import io.gossipdiscovery.spring.internal.node.DaemonThreads;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The local caches that have one shared name. Usually that is one cache, but each cache manager may
 * have its own. Thread-safe.
 */
final class CacheGroup {
    /**
     * Maximum number of evictions that wait to be applied. At the limit, the caches are cleared.
     */
    private static final int MAX_PENDING = 10_000;

    /** Stands for all keys in {@link #pending}. */
    private static final Object ALL = new Object();

    /**
     * Set while a shared cache calls the cache that it wraps, which may contain a shared cache too.
     */
    private final ThreadLocal<Boolean> isDelegating = new ThreadLocal<>();

    /** Changes from all instances, this one included. */
    final RecentChanges changes = new RecentChanges();

    private final String name;
    private final Consumer<Eviction> others;
    private final Map<Object, Cache> byManager = new ConcurrentHashMap<>();

    /**
     * Evictions of other instances that are not applied yet, with their numbers. Applying one can
     * block for as long as a load holds the lock of its key. So a thread of this group applies
     * them, and until then, a reader of the key gets a miss or applies the eviction itself.
     */
    private final Map<Object, Long> pending = new ConcurrentHashMap<>();

    private final ExecutorService thread = DaemonThreads.named("gossip-cache");
    private final AtomicBoolean isQueued = new AtomicBoolean();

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

    /** Takes the eviction of another instance, without blocking. A null key clears the caches. */
    void evictHere(@Nullable Object key) {
        Object evicted = pending.size() < MAX_PENDING ? key : null;
        // Recorded first, so that a running load sees that its value is stale.

        pending.put(evicted == null ? ALL : evicted, changes.add(evicted));
        if (!isQueued.get()) {
            isQueued.set(true);
            try {
                thread.execute(this::applyAllPending);
            } catch (OutOfMemoryError e) {
                isQueued.set(false);
            }
        }
    }

    /** Clears the caches, and waits for that. */
    void clearNow() {

        changes.add(null);
        evictFromAll(null);
    }

    /** Returns whether another instance has evicted a key that is not evicted here yet. */
    boolean isPending(Object key) {
        return !pending.isEmpty()
                && !isDelegating()
                && (pending.containsKey(key) || pending.containsKey(ALL));
    }

    /** Does the same as {@link #applyPending} on the thread of this group. */
    CompletableFuture<Void> applyPendingLater(Object key) {
        return thread.isShutdown()
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(() -> applyPending(key), thread);
    }

    /** Evicts a key that another instance has evicted, if that has not happened yet. */
    void applyPending(Object key) {
        if (pending.isEmpty() || isDelegating()) {
            return;
        }
        Long number = pending.get(key);
        if (number != null || pending.containsKey(ALL)) {
            evictFromAll(key);
        }
        if (number != null) {
            pending.remove(key, number);
        }
    }

    private void applyAllPending() {
        isQueued.set(false);
        pending.forEach(
                (key, number) -> {
                    try {
                        evictFromAll(key == ALL ? null : key);
                        pending.remove(key, number);
                    } catch (RuntimeException e) {
                        // stays pending, so a reader of this key gets the exception
                    }
                });
    }

    private void evictFromAll(@Nullable Object key) {
        byManager.values().forEach(cache -> evict(cache, key));
    }

    void close() {
        thread.shutdown();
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
