package io.gossipdiscovery.calls.internal.metrics;

import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.CallWindow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Counts the requests that this process serves, and remembers how the latest ones have failed.
 * Thread-safe.
 *
 * <p>A request that passes through two services is counted by both, so the total on the cluster page has it twice.
 */
public final class ServedRequests {

    /** How many failures of each class are remembered. A further one replaces the oldest. */
    private static final int REMEMBERED = 16;

    /** The maximum number of failures in a report: errors, 404s and other client errors. */
    static final int MAX_FAILURES = 3 * REMEMBERED;

    /** A longer route or name of an exception is cut off. */
    static final int MAX_CHARS = 100;

    private final CallWindow window = new CallWindow();

    /** The classes are kept apart, so that the 404s of a scanner cannot displace the others. */
    private final Deque<Event> errors = new ArrayDeque<>();

    private final Deque<Event> notFound = new ArrayDeque<>();
    private final Deque<Event> clientErrors = new ArrayDeque<>();

    /**
     * A way in which requests fail. It contains nothing that a client has chosen freely.
     *
     * @param route the template, such as {@code /orders/{id}}, or empty if it is unknown
     * @param exception the simple name of its class, or empty
     */
    public record Failure(String method, String route, int status, String exception) {

        /** Returns a text such as "500, SQLException". */
        public String cause() {
            return status + (exception.isEmpty() ? "" : ", " + exception);
        }

        /** Returns a text such as "GET /orders/{id}: 500, SQLException". */
        public String text() {
            return (route.isEmpty() ? "" : (method + " " + route).strip() + ": ") + cause();
        }
    }

    /**
     * The remembered failures of one kind, as the seconds since each. Grouping them keeps a report
     * small.
     */
    public record RecentFailures(Failure kind, List<Integer> ages) {}

    private record Event(Failure kind, long nanos) {}

    public CallWindow window() {
        return window;
    }

    /** Remembers a request with a status of 400 or more, which the window has counted. */
    public synchronized void remember(Failure failure, long nowNanos) {
        Deque<Event> events = failure.status >= 500 ? errors : failure.status == 404 ? notFound : clientErrors;
        if (events.size() == REMEMBERED) {
            events.removeLast();
        }
        events.addFirst(new Event(failure, nowNanos));
    }

    public List<RecentFailures> failures(long nowNanos) {
        Map<Failure, List<Integer>> ages = new LinkedHashMap<>();
        for (Event it : events()) {
            long age = TimeUnit.NANOSECONDS.toSeconds(Math.max(0, nowNanos - it.nanos));
            if (age < CallSeries.SECONDS) {
                ages.computeIfAbsent(it.kind, any -> new ArrayList<>()).add((int) age);
            }
        }
        return ages.entrySet().stream()
                .map(it -> new RecentFailures(bounded(it.getKey()), it.getValue()))
                .toList();
    }

    private synchronized List<Event> events() {
        return Stream.of(errors, clientErrors, notFound).flatMap(Deque::stream).toList();
    }

    private static Failure bounded(Failure it) {
        return new Failure(bounded(it.method), bounded(it.route), it.status, bounded(it.exception));
    }

    /** Keeps only printable ASCII, so that the length also bounds the bytes. */
    private static String bounded(String text) {
        String kept = text.length() > MAX_CHARS ? text.substring(0, MAX_CHARS - 3) + "..." : text;
        return kept.replaceAll("[^ -~]", "?");
    }
}
