package io.gossipdiscovery.sites.internal.link;

import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts the polls and errors of a link node, which are not logged individually. Thread-safe. */
public final class LinkCounters {
    /** The events that are counted. */
    public enum Count {
        /** Polls sent by this node that got a valid response. */
        POLLS_ANSWERED,
        /** Polls sent by this node that failed for any reason. */
        POLLS_FAILED,
        /**
         * Responses with HTTP status 200 that were rejected as tampered with, replayed or
         * malformed.
         */
        ANSWERS_INVALID,
        /** Incoming polls from other sites that this node has answered. */
        REQUESTS_ANSWERED,
        /** Incoming requests that could not be authenticated as coming from a linked site. */
        REQUESTS_DENIED,
        /** Incoming polls that were rejected as replays. */
        REQUESTS_REPLAYED,
        /**
         * Instances of another site that this node registered again or deregistered, because the
         * local catalog differed from what that site had reported.
         */
        IMPORTS_REPAIRED
    }

    private final AtomicLongArray counts = new AtomicLongArray(Count.values().length);
    private final BridgeCounters http = new BridgeCounters();

    public void add(Count count) {
        counts.incrementAndGet(count.ordinal());
    }

    /** Returns the counters of the HTTP server. */
    public BridgeCounters http() {
        return http;
    }

    /** Returns all counts, with names such as {@code polls.failed}. */
    public SortedMap<String, Long> snapshot() {
        SortedMap<String, Long> all = new TreeMap<>(http.snapshot());
        all.keySet().removeIf(name -> !name.startsWith("http."));
        for (Count count : Count.values()) {
            String name = count.name().toLowerCase(Locale.ROOT).replace('_', '.');
            all.put(name, counts.get(count.ordinal()));
        }
        return Collections.unmodifiableSortedMap(all);
    }
}
