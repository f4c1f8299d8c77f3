package io.gossipdiscovery.spring.internal.loadbalancer;

import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The cache behind {@code withCaching()} in the supplier chain of one service. Unlike Spring's own,
 * it is also emptied as soon as the chain would get other instances. Thread-safe.
 */
final class SupplierCache implements LoadBalancerCacheManager {

    private final Supplier<List<?>> offer;
    private final long maxAgeNanos;
    private final LongSupplier clock;

    private Cache cache = new ConcurrentMapCache("instances");
    private List<?> offered = List.of();
    private long changedNanos;
    private long expiryNanos;

    /**
     * Creates an empty cache.
     *
     * @param offer returns the instances that the chain would get, as the same object until they
     *     change
     */
    SupplierCache(Supplier<List<?>> offer, Duration maxAge, LongSupplier clock) {
        this.offer = offer;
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
        if (latest != offered || now - expiryNanos >= 0) {
            if (latest != offered && !offered.isEmpty()) {
                changedNanos = now;
            }
            offered = latest;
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
