package io.gossipdiscovery.spring.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Wraps a {@link SharedCache} during one call of a {@code @Cacheable} or similar method. If the key
 * is evicted while the method runs, its result may be stale and is not cached.
 */
final class SharedCacheUse implements Cache {
    private final SharedCache cache;
    private volatile long lastEviction;
    private volatile boolean isLoad;

    SharedCacheUse(SharedCache cache) {
        this.cache = cache;
        lastEviction = cache.lastEviction();
    }

    @Override
    public String getName() {
        return cache.local().getName();
    }

    @Override
    public Object getNativeCache() {
        return cache.local().getNativeCache();
    }

    @Override
    public @Nullable ValueWrapper get(Object key) {
        beginLoad();
        return cache.local().get(key);
    }

    @Override
    public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
        beginLoad();
        return cache.local().get(key, type);
    }

    @Override
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        long before = cache.lastEviction();
        T value = cache.local().get(key, loader);
        cache.dropIfEvicted(key, before);
        return value;
    }

    @Override
    public @Nullable CompletableFuture<?> retrieve(Object key) {
        beginLoad();
        return cache.local().retrieve(key);
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        long before = cache.lastEviction();
        return cache.local()
                .retrieve(key, loader)
                .whenComplete((value, error) -> cache.dropIfEvicted(key, before));
    }

    /**
     * Stores a value. After a cache miss, this only fills the local cache. A put without a prior
     * read, as by {@code @CachePut}, is an update, so other instances evict their copy.
     */
    @Override
    public void put(Object key, @Nullable Object value) {
        cache.put(key, value, lastEviction);
        if (!isLoad) {
            cache.evictOnOthers(key);
        }
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        ValueWrapper existing = cache.local().get(key);
        if (existing == null) {
            put(key, value);
        }
        return existing;
    }

    @Override
    public void evict(Object key) {
        cache.evict(key);
        cache.evictOnOthers(key);
    }

    @Override
    public void clear() {
        cache.clear();
        cache.evictOnOthers(null);
    }

    private void beginLoad() {
        isLoad = true;
        lastEviction = cache.lastEviction();
    }
}
