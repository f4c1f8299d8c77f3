package io.gossipdiscovery.bridge.internal.runtime;

import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts what a bridge does not log, because strangers could fill the log with it. Thread-safe. */
public final class BridgeCounters {
    /** What is counted. */
    public enum Count {
        /** Leases that ended without a heartbeat at this bridge. */
        EUREKA_EXPIRED,
        /** Instances for which the node had no room. */
        EUREKA_FULL,
        /** Registrations that were refused for any reason. */
        EUREKA_REFUSED,
        /**
         * Registrations in which an IP address or a URL was replaced, because it was not allowed.
         */
        EUREKA_REWRITTEN,
        /** Instances that were removed because their port refused. */
        PROBE_REFUSED,
        /** Instances that were removed because their port did not reply. */
        PROBE_SILENT,
        /** Probes that the bridge could not start, for example without a file descriptor. */
        PROBE_ERRORS,
        /** Requests that got an answer. */
        HTTP_REQUESTS,
        /** Requests that were malformed or not supported. */
        HTTP_INVALID,
        /** Requests without the right token, or from a web page. */
        HTTP_DENIED,
        /** Requests that were delayed, because their address had sent too many wrong tokens. */
        HTTP_THROTTLED,
        /** Connections that were closed at a limit. */
        HTTP_DROPPED,
        /** Requests that failed because of a fault in the bridge. */
        HTTP_ERRORS,
        /** Queries that got an answer. */
        DNS_QUERIES,
        /** Queries that were not answered, and connections that were closed, at a limit. */
        DNS_DROPPED,
        /** Queries that failed because of a fault in the bridge. */
        DNS_ERRORS,
        /** Packets that were no valid query. */
        DNS_INVALID
    }

    private final AtomicLongArray counts = new AtomicLongArray(Count.values().length);

    /** Counts one, and returns the sum. */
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
