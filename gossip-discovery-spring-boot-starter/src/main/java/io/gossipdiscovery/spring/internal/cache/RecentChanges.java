package io.gossipdiscovery.spring.internal.cache;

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

    private static final long NO_THREAD = -1;

    /**
     * The last change of a key.
     *
     * @param thread id of the thread that made it
     * @param foreignNumber number of the last change by any other thread
     */
    private record Change(long number, long thread, long foreignNumber) {
        long lastNotBy(long excluded) {
            return excluded == thread ? foreignNumber : number;
        }
    }

    /** The last change of each key, oldest first. */
    private final Map<Object, Change> byKey = new LinkedHashMap<>();

    /** The last change that concerns all keys. */
    private Change ofAll = new Change(0, 0, 0);

    private volatile long last;

    /** Returns the number of the last change of any key. */
    long last() {
        return last;
    }

    /** Records a change of one key, or of all if the key is null. Returns its number. */
    synchronized long add(@Nullable Object key) {
        long thread = Thread.currentThread().getId();
        long number = last + 1;
        last = number;
        if (key == null) {
            ofAll = new Change(number, thread, ofAll.lastNotBy(thread));
            return number;
        }
        Change before = byKey.remove(key);
        byKey.put(key, new Change(number, thread, before == null ? 0 : before.lastNotBy(thread)));
        if (byKey.size() > MAX_KEYS) {
            long forgotten =
                    Objects.requireNonNull(byKey.remove(byKey.keySet().iterator().next())).number;
            ofAll =
                    new Change(
                            Math.max(ofAll.number, forgotten),
                            ofAll.thread,
                            Math.max(ofAll.foreignNumber, forgotten));
        }
        return number;
    }

    /** Returns whether the key may have changed after the change with this number. */
    boolean hasChanged(Object key, long since) {
        return hasChanged(key, since, NO_THREAD);
    }

    /** Returns the same, but ignores the changes of the thread with this id. */
    boolean hasChanged(Object key, long since, long ignoredThread) {
        if (last == since) {
            return false;
        }
        synchronized (this) {
            Change own = byKey.get(key);
            return ofAll.lastNotBy(ignoredThread) > since
                    || own != null && own.lastNotBy(ignoredThread) > since;
        }
    }
}
