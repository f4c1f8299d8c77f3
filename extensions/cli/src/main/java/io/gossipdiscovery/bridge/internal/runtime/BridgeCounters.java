package io.gossipdiscovery.bridge.internal.runtime;

import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts a bridge's requests and errors. They are not logged individually, because unauthenticated
 * clients could flood the log. Thread-safe.
 */
public final class BridgeCounters {
    /** The events that are counted. */
    public enum Count {
        /** Requests that got an answer. */
        HTTP_REQUESTS,
        /** Requests that were malformed or not supported. */
        HTTP_INVALID,
        /**
         * Requests that were denied because they lacked a valid token, or because a web page had
         * sent them through a browser.
         */
        HTTP_DENIED,
        /** HTTP connections that were closed because of a resource limit or a timeout. */
        HTTP_DROPPED,
        /** Requests that failed because of a fault in the bridge. */
        HTTP_ERRORS,
        /** Queries that got an answer. */
        DNS_QUERIES,
        /** DNS queries and connections that were dropped because a limit was exceeded. */
        DNS_DROPPED,
        /** Queries that failed because of a fault in the bridge. */
        DNS_ERRORS,
        /** Packets that were no valid query. */
        DNS_INVALID
    }

    private final AtomicLongArray counts = new AtomicLongArray(Count.values().length);

    /** Increments a counter and returns its new value. */
    public long add(Count count) {
        return counts.incrementAndGet(count.ordinal());
    }

    /** Returns all counts, with names such as {@code http.denied}. */
    public SortedMap<String, Long> snapshot() {
        SortedMap<String, Long> all = new TreeMap<>();
        for (Count count : Count.values()) {
            String name = count.name().toLowerCase(Locale.ROOT).replaceFirst("_", ".");
            all.put(name, counts.get(count.ordinal()));
        }
        return Collections.unmodifiableSortedMap(all);
    }
}
