package io.gossipdiscovery.sim.history;

import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.messaging.UserEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The events that one process has published, received or lost. */
public final class ProcessEvents {
    private final long startNanos;

    /** When each event was published, by number. */
    private final TreeMap<Long, Long> published = new TreeMap<>();

    private final Map<ProcessEvents, TreeSet<Long>> received = new HashMap<>();
    private final List<Loss> losses = new ArrayList<>();

    /** The processes that this one listed as live when it left. */
    final Set<ProcessEvents> listedAtLeave = new HashSet<>();

    /** The processes that this one listed as dead when it left, unless it was cut off itself. */
    final Set<ProcessEvents> deadAtLeave = new HashSet<>();

    /** The processes of which this one was told that they may lack its events, or null. */
    @Nullable
    Set<ProcessEvents> unconfirmedAtLeave;

    private int receivedCount;

    ProcessEvents(long startNanos) {
        this.startNanos = startNanos;
    }

    /** Number of events that this process has received from others. */
    public int receivedCount() {
        return receivedCount;
    }

    /** Number of times that this process was told that events are lost. */
    public int lostCount() {
        return losses.size();
    }

    /** Whether this process was told, when it left, that its last events may be lost. */
    public boolean wasWarnedAtLeave() {
        return unconfirmedAtLeave != null;
    }

    /** Whether this process has left in the belief that the receiver has all its events. */
    boolean hasLeftRelyingOn(ProcessEvents receiver) {
        return listedAtLeave.contains(receiver)
                && (unconfirmedAtLeave == null || !unconfirmedAtLeave.contains(receiver));
    }

    void publishes(UserEvent event, long nowNanos) {
        published.put(event.number(), nowNanos);
    }

    /** Returns what is wrong with an event that this process receives, or an empty string. */
    String receives(ProcessEvents publisher, UserEvent event) {
        TreeSet<Long> earlier = received.computeIfAbsent(publisher, p -> new TreeSet<>());
        Long publishedNanos = publisher.published.get(event.number());
        if (publishedNanos == null) {
            return "was never published";
        }
        if (!earlier.isEmpty() && earlier.last() >= event.number()) {
            return "comes after number " + earlier.last();
        }
        receivedCount++;
        earlier.add(event.number());
        return "";
    }

    void loses(ProcessEvents publisher, EventsLost range, long nowNanos) {
        losses.add(new Loss(publisher, range, nowNanos));
    }

    /**
     * Returns the numbers of events that were published since this process started, but neither
     * received nor reported as lost.
     */
    List<Long> missing(ProcessEvents publisher) {
        return publisher.published.entrySet().stream()
                .filter(event -> event.getValue() > startNanos)
                .filter(event -> !has(publisher, event.getKey()))
                .filter(event -> losses.stream()
                        .noneMatch(loss -> loss.covers(publisher, event.getKey())
                                || loss.coversAllSince(event.getValue())
                                || loss.hidesReport(event.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean has(ProcessEvents publisher, long number) {
        return received.getOrDefault(publisher, new TreeSet<>()).contains(number);
    }

    /** What this process was told about lost events. */
    private record Loss(ProcessEvents publisher, EventsLost range, long atNanos) {
        private boolean covers(ProcessEvents by, long number) {
            return publisher == by && range.from() <= number && number <= range.to();
        }

        /** Whether the process was told later that it may have missed events of any publisher. */
        private boolean coversAllSince(long publishedNanos) {
            return range.concernsAllPublishers() && atNanos >= publishedNanos;
        }

        /**
         * Whether the range contains numbers that are no events of the application. The publisher
         * has used them to report the end of other publishers.
         */
        private boolean hidesReport(long sinceNanos) {
            int events =
                    publisher.published.subMap(range.from(), range.to() + 1).size();
            return !range.concernsAllPublishers() && atNanos > sinceNanos && events < range.to() - range.from() + 1;
        }
    }
}
