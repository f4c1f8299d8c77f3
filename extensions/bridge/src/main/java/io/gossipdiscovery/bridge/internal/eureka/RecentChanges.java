package io.gossipdiscovery.bridge.internal.eureka;

import io.gossipdiscovery.bridge.internal.eureka.EurekaResponseWriter.Action;
import io.gossipdiscovery.bridge.internal.registry.InstanceQuota;
import io.gossipdiscovery.bridge.internal.runtime.FairLimit;
import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Tracks which instances have changed in the last three minutes, for Eureka's {@code /apps/delta}
 * endpoint. Changes are found by comparing each list of instances with the previous list. The
 * caller supplies the time. Not thread-safe.
 */
final class RecentChanges {

    private static final long RETENTION_NANOS = TimeUnit.MINUTES.toNanos(3);

    /** A catalog entry with the service name and the status that Eureka clients see for it. */
    record Listed(String service, CatalogEntry entry, InstanceStatus status) {

        /**
         * Returns the key under which changes to this entry are tracked. The key includes the host
         * and port, because some Eureka clients identify instances by their address.
         */
        private List<Object> key() {
            Instance it = entry.instance();
            return List.of(service, it.key(), it.host(), it.port());
        }

        private boolean looksLike(Listed other) {
            return status == other.status && entry.instance().equals(other.entry.instance());
        }
    }

    record Change(Listed listed, Action action, long nanos) {}

    /** The latest change of each currently listed instance, keyed by {@link Listed#key}. */
    private Map<Object, Change> present = new LinkedHashMap<>();

    private final Map<Object, Change> deleted = new LinkedHashMap<>();

    /**
     * Limits the number of deleted instances that are remembered. At the limit, the client or
     * remote site with the most deleted instances loses its oldest entry.
     */
    private final FairLimit<Object> deletions =
            new FairLimit<>(InstanceQuota.TOTAL, deleted::remove);

    /**
     * Records which instances were added, modified or deleted since the previous call, given all
     * current instances.
     */
    void update(List<Listed> all, long nowNanos) {
        Map<Object, Change> earlier = present;
        present = new LinkedHashMap<>();
        for (Listed it : all) {
            Object key = it.key();
            Change last = earlier.remove(key);
            boolean isNew = last == null && !deleted.containsKey(key);
            present.put(
                    key,
                    last != null && last.listed.looksLike(it)
                            ? new Change(it, last.action, last.nanos)
                            : new Change(it, isNew ? Action.ADDED : Action.MODIFIED, nowNanos));
            forgetDeletion(key);
        }
        earlier.forEach(
                (key, last) -> {
                    Instance instance = last.listed.entry.instance();
                    deleted.put(key, new Change(last.listed, Action.DELETED, nowNanos));
                    deletions.put(
                            InstanceQuota.tenantOf(instance),
                            key,
                            Math.round(InstanceQuota.sizeOf(instance)));
                });
    }

    /**
     * Returns the recent changes, with deletions first. A new instance may reuse the address of a
     * deleted one, and a client that identifies instances by address would otherwise delete the new
     * instance.
     */
    List<Change> list(long nowNanos) {
        return Stream.concat(deleted.values().stream(), present.values().stream())
                .filter(it -> nowNanos - it.nanos < RETENTION_NANOS)
                .toList();
    }

    private void forgetDeletion(Object key) {
        deleted.remove(key);
        deletions.remove(key);
    }
}
