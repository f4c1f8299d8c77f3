package io.gossipdiscovery.internal.common;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A map of limited size. At the limit, it drops the least recently used entry. Reading an entry
 * counts as a use and changes the order of iteration, so not even readers may share the map between
 * threads without a lock.
 */
public final class LruMap<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1L;

    private final int capacity;

    /** Creates an empty map that holds at most {@code capacity} entries. */
    public LruMap(int capacity) {
        super(16, 0.75f, true);
        this.capacity = capacity;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > capacity;
    }
}
