package io.gossipdiscovery.spring.internal.cache;

import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The changes that one transaction has made to one cache. Until the commit, other threads and other
 * instances can load the old values again. So the changes are repeated here after the commit, and
 * only then sent to the others.
 */
final class TransactionChanges implements TransactionSynchronization {
    /** A value that the transaction has stored, and the number of that change. */
    private record Put(@Nullable Object value, long number) {}

    /** Identifies these changes among the resources of the transaction. */
    private record Id(CacheGroup group, Object nativeCache) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Id it && group == it.group && nativeCache == it.nativeCache;
        }

        @Override
        public int hashCode() {
            return group.hashCode();
        } // a native cache may hash its contents
    }

    private final Id id;
    private final CacheGroup group;
    private final Cache cache;

    /** The last change of each key: a put, or null for an eviction. */
    private final Map<Object, @Nullable Put> byKey = new LinkedHashMap<>();

    private boolean isCleared;

    private TransactionChanges(Id id, Cache cache) {
        this.id = id;
        this.group = id.group;
        this.cache = cache;
    }

    /** Returns the changes of the current transaction, which must have synchronization. */
    static TransactionChanges current(CacheGroup group, Cache cache) {
        Id id = new Id(group, cache.getNativeCache());
        if (TransactionSynchronizationManager.getResource(id) instanceof TransactionChanges known) {
            return known;
        }
        TransactionChanges added = new TransactionChanges(id, cache);
        TransactionSynchronizationManager.registerSynchronization(added);
        added.resume();
        return added;
    }

    void put(Object key, @Nullable Object value, long number) {
        byKey.put(key, new Put(value, number));
    }

    /** Records the eviction of a key, or of all if it is null. */
    void evicted(@Nullable Object key) {
        if (key == null) {
            isCleared = true;
            byKey.clear();
        } else {
            byKey.put(key, null);
        }
    }

    @Override
    public void suspend() {
        TransactionSynchronizationManager.unbindResourceIfPossible(id);
    }

    @Override
    public void resume() {
        TransactionSynchronizationManager.bindResource(id, this);
    }

    /** Runs before the callbacks of the application, which may read the cache. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /**
     * Unlike {@code afterCommit}, this also runs for changes that another {@code afterCommit} has
     * made. The others evict after a rollback too, because not every source of values rolls back.
     */
    @Override
    public void afterCompletion(int status) {
        suspend();
        try {
            if (status != STATUS_ROLLED_BACK) {
                repeatHere();
            }
        } finally {
            if (isCleared) {
                group.evictOnOthers(null);
            } else {
                byKey.keySet().forEach(group::evictOnOthers);
            }
        }
    }

    private void repeatHere() {
        long repeated;
        synchronized (group.changes) {
            byKey.replaceAll(
                    (key, put) ->
                            put == null || group.changes.hasChanged(key, put.number) ? null : put);
            if (isCleared) {
                group.changes.add(null);
            } else {
                byKey.keySet().forEach(group.changes::add);
            }
            repeated = group.changes.last();
        }
        if (isCleared) {
            group.evict(cache, null);
        }
        byKey.forEach(
                (key, put) -> {
                    if (put != null) {
                        group.put(cache, key, put.value);
                    }
                    if (put == null || group.changes.hasChanged(key, repeated)) {
                        group.evict(cache, key);
                    }
                });
    }
}
