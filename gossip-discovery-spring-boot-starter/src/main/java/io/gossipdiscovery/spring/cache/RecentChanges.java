package io.gossipdiscovery.spring.cache;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Numbers the recent changes of the keys of one cache. If a key has changed while its value was
 * being computed, the value may be stale. Thread-safe.
 */
final class RecentChanges {
    /** Number of keys that are remembered. If one is forgotten, all keys count as changed then. */
    private static final int MAX_KEYS = 10_000;

    /** The number of the last change of each key, oldest first. */
    private final Map<Object, Long> byKey = new LinkedHashMap<>();

    private long allChanged;
    private volatile long last;

    /** Returns the number of the last change of any key. */
    long last() {
        return last;
    }

    /** Records a change of one key, or of all if the key is null. Returns its number. */
    synchronized long add(@Nullable Object key) {
        long number = last + 1;
        last = number;
        if (key == null) {
            byKey.clear();
            allChanged = number;
            return number;
        }
        byKey.remove(key);
        byKey.put(key, number);
        if (byKey.size() > MAX_KEYS) {
            allChanged = Objects.requireNonNull(byKey.remove(byKey.keySet().iterator().next()));
        }
        return number;
    }

    /** Returns whether the key may have changed after the change with this number. */
    boolean hasChanged(Object key, long since) {
        if (last == since) {
            return false;
        }
        synchronized (this) {
            return byKey.getOrDefault(key, allChanged) > since;
        }
    }
}
