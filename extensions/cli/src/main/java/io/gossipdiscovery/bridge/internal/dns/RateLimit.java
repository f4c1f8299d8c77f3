package io.gossipdiscovery.bridge.internal.dns;

import io.gossipdiscovery.internal.common.LruMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A rate limiter with a token bucket for each client address. The caller supplies the time. Not
 * thread-safe.
 */
final class RateLimit {

    /** The maximum number of addresses. At the limit, the least recently used one is forgotten. */
    private static final int MAX_ADDRESSES = 4096;

    private final double nanosPerUnit;
    private final long burstNanos;

    /** When the bucket of each address will be full again. */
    private final Map<Object, Long> fullNanos = new LruMap<>(MAX_ADDRESSES);

    /**
     * Creates a rate limiter in which each address starts with a full token bucket. The caller
     * decides what a token stands for, such as a byte.
     *
     * @param perSecond the number of tokens that are added to a bucket each second
     * @param burst the capacity of a bucket
     */
    RateLimit(double perSecond, long burst) {
        nanosPerUnit = TimeUnit.SECONDS.toNanos(1) / perSecond;
        burstNanos = (long) (burst * nanosPerUnit);
    }

    boolean isExceeded(Object address, long nowNanos) {
        return debtNanos(address, nowNanos) >= burstNanos;
    }

    void spend(Object address, long units, long nowNanos) {
        // Charge at most one full bucket. Otherwise, one outlier, such as a processing time that
        // includes a GC pause, would lock the client out for a long time.
        long cost = Math.min(burstNanos, (long) (units * nanosPerUnit));
        fullNanos.put(address, nowNanos + debtNanos(address, nowNanos) + cost);
    }

    private long debtNanos(Object address, long nowNanos) {
        return Math.max(0, fullNanos.getOrDefault(address, nowNanos) - nowNanos);
    }
}
