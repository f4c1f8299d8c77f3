package io.gossipdiscovery.internal.swim.events;

import io.gossipdiscovery.internal.swim.message.Message;
import io.gossipdiscovery.internal.swim.message.MessageCodec;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stores the latest events that this node has published, so that they can be resent to members that
 * missed them. Events are numbered consecutively, starting at 1.
 */
final class PublishedEventBuffer {
    /** Maximum memory for events. If they need more, the oldest are dropped. */
    static final int MAX_BYTES = 4 << 20;

    /** Estimated heap bytes needed to store one event, excluding its content. */
    private static final int ENTRY_BYTES = 100;

    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private long latest;
    private long bytes;

    /** The total size in bytes of all events ever added, including those that have been dropped. */
    private long addedBytes;

    /**
     * When the most recently dropped event was published. Used to tell whether all events published
     * since a given time are still stored for resending.
     */
    private long droppedNanos = Timers.NEVER;

    /**
     * Stores an event that this node publishes, so that it can be sent and resent. Returns its
     * sequence number. Drops the oldest events if the memory limit is exceeded.
     */
    long add(Message.EventItem item, long nowNanos) {
        Entry entry = new Entry(item, MessageCodec.maxBytes(item), nowNanos, addedBytes);
        addedBytes += memory(item);
        entries.put(++latest, entry);
        bytes += memory(item);
        while (bytes > MAX_BYTES) {
            Entry dropped = entries.pollFirstEntry().getValue();
            bytes -= ENTRY_BYTES + dropped.bytes;
            droppedNanos = dropped.publishedNanos;
        }
        return latest;
    }

    /** Drops all events. Members that still lack any of them will learn of the loss. */
    void dropAll(long nowNanos) {
        entries.clear();
        bytes = 0;
        droppedNanos = nowNanos;
    }

    /** Returns the bytes that an event counts towards {@link #MAX_BYTES}. */
    static int memory(Message.EventItem item) {
        return ENTRY_BYTES + MessageCodec.maxBytes(item);
    }

    /**
     * Returns the total size of the stored events whose number is at least {@code first}, in bytes.
     */
    long bytesFrom(long first) {
        Map.Entry<Long, Entry> found = entries.ceilingEntry(first);
        return found == null ? 0 : addedBytes - found.getValue().bytesBefore;
    }

    long latest() {
        return latest;
    }

    /** Returns the number of the oldest stored event, or the next number if none is stored. */
    long oldest() {
        return entries.isEmpty() ? latest + 1 : entries.firstKey();
    }

    /**
     * Returns the number of the first event published at or after the given time. If that event is
     * no longer stored, its number is unknown, and the result is the lowest possible one: 1.
     */
    long firstSince(long nanos) {
        if (droppedNanos >= nanos) {
            return 1;
        }
        long earlier = entries.values().stream()
                .filter(it -> it.publishedNanos < nanos)
                .count();
        return oldest() + earlier;
    }

    /**
     * Returns stored events, starting at number {@code first}, up to a total of {@code roomBytes}.
     * If the first event alone is larger, it is returned anyway.
     */
    List<Message.EventItem> from(long first, int roomBytes) {
        List<Message.EventItem> items = new ArrayList<>();
        int left = roomBytes;
        for (Entry entry : entries.tailMap(first).values()) {
            left -= entry.bytes;
            if (left < 0 && !items.isEmpty()) {
                break;
            }
            items.add(entry.item);
        }
        return items;
    }

    private record Entry(Message.EventItem item, int bytes, long publishedNanos, long bytesBefore) {}
}
