package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.balancer.Streak;
import io.gossipdiscovery.internal.report.Route.Report;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;

/**
 * The time in which some calls began to go wrong. Both ends are ages in milliseconds.
 *
 * @param workedMillis the time since the calls last worked
 * @param beganMillis the time since the first call that did not
 * @param isStartKnown whether the fault itself began then. It may be older if the callers have
 *     never seen the calls work, or if some of them were failing earlier
 */
record Onset(long workedMillis, long beganMillis, boolean isStartKnown) {
    /** Calls overlap, and so the last one that works may start after the first one that fails. */
    static final long OVERLAP_MILLIS = 15_000;

    /** If the two ends are further apart, the time of the fault counts as unknown. */
    private static final long PRECISION_MILLIS = 30_000;

    /** Returns the onset of the fault that all these members have. */
    static Onset of(List<Report> troubled) {
        long first =
                troubled.stream().mapToLong(it -> it.streak().beganMillis()).max().orElseThrow();
        // A member that has started during an outage knows nothing about its beginning.
        List<Streak> witnesses =
                troubled.stream().map(Report::streak).filter(Streak::hasWorked).toList();
        if (witnesses.isEmpty()) {
            return new Onset(first, first, false);
        }
        long worked =
                witnesses.stream()
                        .mapToLong(it -> Math.max(it.workedMillis(), it.beganMillis()))
                        .min()
                        .orElseThrow();
        long began =
                witnesses.stream()
                        .mapToLong(Streak::beganMillis)
                        .filter(it -> it <= worked + OVERLAP_MILLIS)
                        .max()
                        .orElseThrow();
        return new Onset(worked, began, first <= worked + OVERLAP_MILLIS);
    }

    /** Returns whether these calls still worked for some time after the others had gone wrong. */
    boolean outlasted(Onset other, long millis) {
        return workedMillis + millis < other.beganMillis;
    }

    /**
     * Returns whether these calls went wrong too late to have caused the others to. If nobody has
     * seen them work, they may fail all the time, so only a close coincidence counts.
     */
    boolean isAfter(Onset other) {
        return isStartKnown
                ? outlasted(other, OVERLAP_MILLIS)
                : beganMillis + OVERLAP_MILLIS < other.workedMillis;
    }

    /** Returns the time of the fault, or null if it is unknown. */
    @Nullable Instant time(Instant now) {
        return isStartKnown && workedMillis - beganMillis <= PRECISION_MILLIS
                ? now.minusMillis(beganMillis)
                : null;
    }
}
