package io.gossipdiscovery.spring.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;

/**
 * Wraps a local cache and applies both local and remote evictions to it.
 *
 * <p>If a key is evicted while its value is loading, the loaded value may be stale. Evictions
 * therefore get sequence numbers, and a value is dropped if its key was evicted after the load
 * began.
 */
final class SharedCache {
    /**
     * Number of slots in the table that records when keys were last evicted. Keys share slots by
     * hash, which limits the memory needed.
     */
    private static final int GROUPS = 1024;

    private final Cache local;
    private final Consumer<Eviction> others;
    private final AtomicLong lastNumber = new AtomicLong();
    private final AtomicLongArray lastOfGroup = new AtomicLongArray(GROUPS);

    /**
     * Wraps a local cache so that its evictions can be shared with other instances.
     *
     * @param others sends an eviction to all other instances
     */
    SharedCache(Cache local, Consumer<Eviction> others) {
        this.local = local;
        this.others = others;
    }

    Cache local() {
        return local;
    }

    /**
     * Returns the sequence number of the latest eviction. Callers read it before loading a value,
     * so that they can drop the value if its key was evicted during the load.
     */
    long lastEviction() {
        return lastNumber.get();
    }

    /**
     * Stores a value that was just loaded. If the key may have been evicted during the load, the
     * value could be stale and is removed again.
     *
     * @param lastEviction result of {@link #lastEviction()} before the load began
     */
    void put(Object key, @Nullable Object value, long lastEviction) {
        local.put(key, value);
        dropIfEvicted(key, lastEviction);
    }

    /**
     * Removes a value that could be stale because its key may have been evicted while it was
     * loading.
     *
     * @param lastEviction result of {@link #lastEviction()} before the load began
     */
    void dropIfEvicted(Object key, long lastEviction) {
        if (lastOfGroup.get(group(key)) > lastEviction) {
            local.evict(key);
        }
    }

    void evict(Object key) {
        // Record the eviction first, so that a concurrent load cannot leave a stale value.
        count(group(key));
        local.evict(key);
    }

    void clear() {
        for (int group = 0; group < GROUPS; group++) {
            count(group);
        }
        local.clear();
    }

    void evictOnOthers(@Nullable Object key) {
        others.accept(new Eviction(local.getName(), key));
    }

    private void count(int group) {
        lastOfGroup.accumulateAndGet(group, lastNumber.incrementAndGet(), Math::max);
    }

    private static int group(Object key) {
        int hash = key.hashCode();
        return (hash ^ hash >>> 16) & GROUPS - 1;
    }
}
