package io.gossipdiscovery.internal.report.history;

import io.gossipdiscovery.internal.report.history.NodeActivity.Minute;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult;
import io.gossipdiscovery.internal.swim.runtime.ProbeResult.ReplyPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Per-minute health, probe and traffic statistics for the last hour. Not thread-safe. */
final class MinuteStatistics {
    static final int MAX_MINUTES = 60;

    /** Maximum number of round-trip time samples per minute. Further samples are ignored. */
    private static final int MAX_ROUND_TRIPS = 100;

    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LongSupplier nanoTime;
    private final LongSupplier bytes;
    private final Deque<Minute> past = new ArrayDeque<>();

    /** Round-trip time samples of the current minute. */
    private final List<Integer> roundTripMicros = new ArrayList<>();

    private long startNanos;
    private long startBytes;
    private int localHealth;
    private int worstHealth;
    private int probes;
    private int retried;
    private int failed;

    /**
     * Starts to collect health, probe and traffic statistics for each minute.
     *
     * @param bytes returns the number of bytes that the node has sent and received so far
     */
    MinuteStatistics(LongSupplier nanoTime, LongSupplier bytes) {
        this.nanoTime = nanoTime;
        this.bytes = bytes;
        startNanos = nanoTime.getAsLong();
    }

    /** Returns per-minute statistics, oldest first. The last entry is the current minute. */
    List<Minute> list() {
        endMinutes();
        List<Minute> minutes = new ArrayList<>(past);
        minutes.add(present());
        return minutes;
    }

    void localHealthChanged(int score) {
        endMinutes();
        localHealth = score;
        worstHealth = Math.max(worstHealth, score);
    }

    void probeEnded(ProbeResult report) {
        endMinutes();
        probes++;
        failed += report.isAnswered() ? 0 : 1;
        retried += report.isAnswered() && report.attempts() > 1 ? 1 : 0;
        boolean isDirect = report.replyPath() == ReplyPath.UDP && report.attempts() == 1;
        if (isDirect && roundTripMicros.size() < MAX_ROUND_TRIPS) {
            roundTripMicros.add((int) TimeUnit.NANOSECONDS.toMicros(report.durationNanos()));
        }
    }

    private void endMinutes() {
        long ended = (nanoTime.getAsLong() - startNanos) / MINUTE_NANOS;
        startNanos += ended * MINUTE_NANOS;
        for (long i = Math.min(ended, MAX_MINUTES); i > 0; i--) {
            past.add(present());
            if (past.size() == MAX_MINUTES) {
                past.remove();
            }
            startBytes = bytes.getAsLong();
            worstHealth = localHealth;
            roundTripMicros.clear();
            probes = 0;
            retried = 0;
            failed = 0;
        }
    }

    private Minute present() {
        List<Integer> sorted = roundTripMicros.stream().sorted().toList();
        return new Minute(
                worstHealth,
                sorted.isEmpty() ? 0 : sorted.get(sorted.size() / 2),
                probes,
                retried,
                failed,
                bytes.getAsLong() - startBytes);
    }
}
