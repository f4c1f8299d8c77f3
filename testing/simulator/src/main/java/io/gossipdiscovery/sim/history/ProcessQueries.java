package io.gossipdiscovery.sim.history;

import io.gossipdiscovery.model.NodeId;
import java.util.HashSet;
import java.util.Set;

/** The queries that one process has asked, and those that its application was asked. */
public final class ProcessQueries {
    /** Time that the application needs for an answer. It answers one query at a time. */
    private static final long ANSWER_NANOS = 10_000_000;

    private record Received(NodeId asker, long sequence) {}

    private final Set<Received> received = new HashSet<>();
    private long busyUntilNanos;
    private long asked;
    private int open;
    private int missingAnswers;

    /** Number of times that the application of this process was asked. */
    public int receivedCount() {
        return received.size();
    }

    /** Number of queries of this process that have not ended. */
    public int openCount() {
        return open;
    }

    /** Number of answers that were missing when queries of this process ended. */
    public int missingAnswers() {
        return missingAnswers;
    }

    /** The process asks a query. Returns its sequence number. */
    public long asks() {
        open++;
        return ++asked;
    }

    /** A query of this process has ended. */
    public void ended(int missing) {
        open--;
        missingAnswers += missing;
    }

    /**
     * The application is asked. Returns the time at which its answer is ready.
     *
     * @throws IllegalStateException if it was asked this query before
     */
    public long receives(NodeId asker, long sequence, long nowNanos) {
        if (!received.add(new Received(asker, sequence))) {
            throw new IllegalStateException("Query " + sequence + " of " + asker + " runs twice");
        }
        busyUntilNanos = Math.max(busyUntilNanos, nowNanos) + ANSWER_NANOS;
        return busyUntilNanos;
    }
}
