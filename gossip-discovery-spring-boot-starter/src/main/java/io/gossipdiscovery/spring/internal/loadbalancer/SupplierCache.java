package io.gossipdiscovery.spring.internal.loadbalancer;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.spring.discovery.GossipServiceInstance;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * The cache behind {@code withCaching()} in the supplier chain of one service. Unlike Spring's own, it follows the catalog.
 * A supplier may look up other services, so any change empties it, with one exception: a result that has only instances of
 * this service outlasts the changes of others for a moment. Thread-safe.
 */
public final class SupplierCache implements LoadBalancerCacheManager, AopInfrastructureBean {

    /** The age up to which a result outlasts the changes of other services. */
    static final long OTHER_CHANGES_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final String NAME = "instances";

    private final String service;
    private final Supplier<Catalog> catalog;
    private final long maxAgeNanos;
    private final LongSupplier clock;
    private volatile @Nullable Contents contents;

    /** The number of misses whose results have not been stored. */
    private final AtomicInteger lookups = new AtomicInteger();

    private final class Contents extends ConcurrentMapCache {

        final Catalog basis;
        final long changedNanos;
        final long createdNanos;

        /** Evaluated only if another service changes, because it reads the whole result. */
        volatile Supplier<Boolean> hasOnlyOwnInstances = () -> false;

        Contents(Catalog basis, long changedNanos, long createdNanos) {
            super(NAME);
            this.basis = basis;
            this.changedNanos = changedNanos;
            this.createdNanos = createdNanos;
        }

        @Override
        protected @Nullable Object lookup(Object key) {
            Object value = super.lookup(key);
            if (!(value instanceof List<?> all) || all.isEmpty()) {
                lookups.incrementAndGet();
            }
            return value;
        }

        @Override
        public void put(Object key, @Nullable Object value) {
            hasOnlyOwnInstances = SingletonSupplier.of(() -> value instanceof List<?> all
                    && all.stream()
                            .allMatch(it -> it instanceof GossipServiceInstance ours
                                    && ours.getServiceId().equalsIgnoreCase(service)));
            super.put(key, value);
            lookups.updateAndGet(it -> Math.max(0, it - 1));
        }
    }

    /**
     * Creates an empty cache.
     *
     * @param catalog returns the same object until the catalog changes
     */
    public SupplierCache(String service, Supplier<Catalog> catalog, Duration maxAge, LongSupplier clock) {
        this.service = service;
        this.catalog = catalog;
        this.clock = clock;
        maxAgeNanos = maxAge.toNanos();
    }

    /** Spring asks for the cache before each read and each write. Threads that race here cause only a further lookup. */
    @Override
    public Cache getCache(String name) {
        Contents last = contents;
        Catalog latest = catalog.get();
        long now = clock.getAsLong();
        if (last == null) {
            return renew(latest, now - maxAgeNanos, now);
        }
        // A lookup that was running during a change may store its result afterwards, so the sooner
        // after such a change a result is stored, the sooner it expires.
        long lifeNanos = Math.min(maxAgeNanos, last.createdNanos - last.changedNanos);
        if (latest != last.basis) {
            boolean isUnaffected =
                    latest.all(service).equals(last.basis.all(service)) && last.hasOnlyOwnInstances.get();
            lifeNanos = isUnaffected ? Math.min(lifeNanos, OTHER_CHANGES_NANOS) : Long.MIN_VALUE;
        }
        return now - last.createdNanos < lifeNanos
                ? last
                : renew(latest, latest != last.basis && lookups.get() > 0 ? now : last.changedNanos, now);
    }

    private Cache renew(Catalog latest, long changedNanos, long now) {
        Contents next = new Contents(latest, changedNanos, now);
        contents = next;
        return next;
    }

    @Override
    public Collection<String> getCacheNames() {
        return List.of(NAME);
    }
}
