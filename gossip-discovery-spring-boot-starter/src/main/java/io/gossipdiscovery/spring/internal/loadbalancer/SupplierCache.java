package io.gossipdiscovery.spring.internal.loadbalancer;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;

/**
 * The cache behind {@code withCaching()} in the supplier chain of one service. Unlike Spring's own,
 * it is also emptied as soon as the chain would get other instances. Thread-safe.
 */
final class SupplierCache implements LoadBalancerCacheManager {

    private final Supplier<List<?>> offer;
    private final Supplier<?> catalog;
    private final long maxAgeNanos;
    private final LongSupplier clock;

    private Cache cache = new ConcurrentMapCache("instances");
    private List<?> offered = List.of();
    private @Nullable Object seenCatalog;
    private long changedNanos;
    private long expiryNanos;

    /**
     * Creates an empty cache.
     *
     * @param offer returns the instances that the chain would get, as the same object until they
     *     change
     * @param catalog returns the whole catalog in the same way. If the service has no instances,
     *     the chain may serve those of any other, so each change then empties the cache
     */
    SupplierCache(Supplier<List<?>> offer, Supplier<?> catalog, Duration maxAge, LongSupplier clock) {
        this.offer = offer;
        this.catalog = catalog;
        this.clock = clock;
        maxAgeNanos = maxAge.toNanos();
        expiryNanos = clock.getAsLong();
        changedNanos = expiryNanos - maxAgeNanos;
    }

    /** Spring asks for the cache before each read and each write. */
    @Override
    public synchronized Cache getCache(String name) {
        List<?> latest = offer.get();
        long now = clock.getAsLong();
        Object latestCatalog = latest.isEmpty() ? catalog.get() : null;
        if (latest != offered || latestCatalog != seenCatalog || now - expiryNanos >= 0) {
            if (latest != offered && !offered.isEmpty()) {
                changedNanos = now;
            }
            offered = latest;
            seenCatalog = latestCatalog;
            cache = new ConcurrentMapCache(cache.getName());
            // A lookup that began before a change may store its result afterwards, so the sooner
            // after a change a result is stored, the sooner it expires.
            expiryNanos = now + Math.min(maxAgeNanos, now - changedNanos);
        }
        return cache;
    }

    @Override
    public synchronized Collection<String> getCacheNames() {
        return List.of(cache.getName());
    }
}
