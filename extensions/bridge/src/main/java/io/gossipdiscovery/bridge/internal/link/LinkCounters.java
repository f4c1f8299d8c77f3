package io.gossipdiscovery.bridge.internal.link;

import io.gossipdiscovery.bridge.internal.runtime.BridgeCounters;

import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts what the links do not log. Thread-safe. */
public final class LinkCounters {
    /** What is counted. */
    public enum Count {
        /** Own polls that got a valid answer. */
        POLLS_ANSWERED,
        /** Own polls that failed, for whatever reason. */
        POLLS_FAILED,
        /** Answers with the status 200 that were altered, repeated or not valid. */
        ANSWERS_INVALID,
        /** Polls of other sites that got an answer. */
        REQUESTS_ANSWERED,
        /** Requests without the key of a link. */
        REQUESTS_DENIED,
        /** Polls that this node had seen before. */
        REQUESTS_REPLAYED,
        /** Imports that this node held again or withdrew, because the catalog was wrong. */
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
