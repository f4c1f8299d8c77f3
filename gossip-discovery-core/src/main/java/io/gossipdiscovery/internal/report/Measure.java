package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.balancer.CallCounts;
import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.balancer.CallSeries.Bucket;
import io.gossipdiscovery.model.ProblemKind;

import java.util.List;
import java.util.stream.Stream;

/** A way in which calls can be bad. The more serious ones come first. */
enum Measure {
    ERRORS(ProblemKind.CALLS_FAIL, 0),
    DECLINED(ProblemKind.CALLS_DECLINED, 0),
    OVER_1_S(ProblemKind.CALLS_SLOW, 1),
    OVER_4_S(ProblemKind.CALLS_SLOW, 4),
    OVER_16_S(ProblemKind.CALLS_SLOW, 16);

    final ProblemKind kind;

    /** The duration above which a call is bad, or zero if its outcome decides. */
    final int seconds;

    Measure(ProblemKind kind, int seconds) {
        this.kind = kind;
        this.seconds = seconds;
    }

    /**
     * Leaves out the calls that are too young to have taken that long, because they would look like
     * a recovery.
     */
    List<Share> sharesOf(CallSeries series) {
        List<Share> shares =
                series.buckets().stream()
                        .filter(it -> seconds == 0 || it.fromAge() > seconds)
                        .map(this::shareOf)
                        .filter(it -> it.calls() > 0)
                        .toList();
        return this == ERRORS && !shares.isEmpty() && shares.get(0).fromAge() >= Change.MIN_SECONDS
                ? withLastErrorsApart(shares, series.lastErrors())
                : shares;
    }

    /** If the calls have stopped, the errors with which they ended become a bucket of their own. */
    private static List<Share> withLastErrorsApart(List<Share> shares, long lastErrors) {
        Share newest = shares.get(0);
        long last = Math.min(lastErrors, newest.bad());
        if (last == 0) {
            return shares;
        }
        Stream<Share> parts =
                Stream.of(
                        new Share(last, last, newest.fromAge(), newest.toAge()),
                        new Share(
                                newest.bad() - last,
                                newest.calls() - last,
                                newest.toAge(),
                                newest.toAge()));
        return Stream.concat(parts.filter(it -> it.calls() > 0), shares.stream().skip(1)).toList();
    }

    private Share shareOf(Bucket bucket) {
        CallCounts counts = bucket.counts();
        return new Share(
                badOf(counts),
                seconds == 0 ? counts.calls() : counts.timed(),
                bucket.fromAge(),
                bucket.toAge());
    }

    long badOf(CallCounts counts) {
        return switch (this) {
            case ERRORS -> counts.errors();
            case DECLINED -> counts.declined();
            case OVER_1_S -> counts.over1s();
            case OVER_4_S -> counts.over4s();
            case OVER_16_S -> counts.over16s();
        };
    }

    /** Says what bad calls do or did, as the end of a sentence. */
    String verb(boolean isPast) {
        return switch (this) {
            case ERRORS -> isPast ? "failed" : "fail";
            case DECLINED -> isPast ? "were declined" : "are declined";
            default -> (isPast ? "took" : "take") + " over " + seconds + " s";
        };
    }
}
