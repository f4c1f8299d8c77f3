package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.catalog.Catalog;
import io.gossipdiscovery.model.ServiceName;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The services that were looked up on this node in the last one to two minutes. The ports of their
 * suspects are worth checking. Any thread may record a lookup, which needs no clock.
 */
public final class RecentLookups {

    /** A lookup counts for at least this long. */
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private volatile Set<String> current = ConcurrentHashMap.newKeySet();
    private Set<String> previous = Set.of();
    private long periodStartNanos;

    /** Records a lookup on the node from which a catalog comes. Unknown names are ignored. */
    public static void record(Catalog catalog, String name) {
        if (catalog instanceof CatalogSnapshot snapshot) {
            Set<String> names = snapshot.lookups.current;
            if (!names.contains(name)) {
                String service = ServiceName.parse(name).service().toLowerCase(Locale.ROOT);
                if (snapshot.keys().contains(service)) {
                    names.add(service);
                }
            }
        }
    }

    boolean contains(String service) {
        return current.contains(service) || previous.contains(service);
    }

    /** Forgets the lookups that are too old. Call it every few seconds. */
    public void advance(long nowNanos) {
        if (Math.abs(nowNanos - periodStartNanos) >= PERIOD_NANOS) {
            periodStartNanos = nowNanos;
            previous = current;
            current = ConcurrentHashMap.newKeySet();
        }
    }
}
