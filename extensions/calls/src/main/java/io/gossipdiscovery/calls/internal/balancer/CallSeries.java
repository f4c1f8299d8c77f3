package io.gossipdiscovery.calls.internal.balancer;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The calls of the last 15 minutes in time buckets. Times are given as ages in seconds, because the clocks of the nodes
 * differ. Immutable.
 *
 * @param buckets the buckets that contain calls, newest first
 * @param consecutiveErrors the number of most recent calls that have failed in a row. A circuit breaker opens after a few
 *     errors, which would not stand out among the earlier successes in their bucket
 */
public record CallSeries(List<Bucket> buckets, long consecutiveErrors) {

    /** The age at which calls are forgotten. */
    public static final int SECONDS = 15 * 60;

    /** The length of the oldest buckets, and of a step in a chart. */
    public static final int STEP_SECONDS = 30;

    /**
     * The age in seconds at which there is always a bucket boundary, so that the statistics of the last minute are
     * exact.
     */
    public static final int MINUTE = 60;

    public static final CallSeries EMPTY = new CallSeries(List.of(), 0);

    /** The calls from an age, inclusive, to a greater one, exclusive. */
    public record Bucket(int fromAge, int toAge, CallCounts counts) {}

    /**
     * Returns whether there is a bucket boundary at the given age in seconds. Older buckets are wider.
     *
     * @param phase the offset of the boundaries in seconds. The querying node passes the time since the last full or
     *     half minute on its clock, so that successive queries get the same boundaries
     */
    static boolean isBoundary(int age, int phase) {
        int length = age < 10 ? 1 : age < 90 ? 5 : STEP_SECONDS;
        return (age - phase) % length == 0 || age == MINUTE || age == SECONDS;
    }

    /** Adds up series that have the same phase. */
    public static CallSeries sum(List<CallSeries> all) {
        return sum(all, it -> it, any -> 1);
    }

    /** Adds up series that have the same phase, and multiplies the buckets of each by a weight. */
    public static <T> CallSeries sum(List<T> all, Function<T, CallSeries> seriesOf, ToDoubleFunction<T> weightOf) {
        if (all.size() == 1 && weightOf.applyAsDouble(all.get(0)) == 1) {
            return seriesOf.apply(all.get(0));
        }
        double[][] sums = new double[SECONDS][];
        List<Bucket> buckets = new ArrayList<>();
        for (T part : all) {
            double weight = weightOf.applyAsDouble(part);
            for (Bucket it : seriesOf.apply(part).buckets) {
                if (sums[it.fromAge] == null) {
                    sums[it.fromAge] = new double[CallCounts.SIZE];
                    buckets.add(new Bucket(it.fromAge, it.toAge, new CallCounts(sums[it.fromAge])));
                }
                it.counts.addTo(sums[it.fromAge], weight);
            }
        }
        buckets.sort(Comparator.comparingInt(Bucket::fromAge));
        // Add up the consecutive errors only of those series that contribute to the newest bucket. The errors of the
        // other series are older. A success of one of them may have come later than all those errors.
        var runs = all.stream()
                .map(seriesOf)
                .filter(it -> !it.buckets.isEmpty() && it.idleSeconds() == buckets.get(0).fromAge)
                .mapToLong(CallSeries::consecutiveErrors)
                .summaryStatistics();
        return new CallSeries(buckets, runs.getMin() == 0 ? 0 : runs.getSum());
    }

    /** Adds up the buckets that begin at {@code fromAge} or later, and before {@code toAge}. */
    public CallCounts between(int fromAge, int toAge) {
        double[] sum = new double[CallCounts.SIZE];
        for (Bucket it : buckets) {
            if (it.fromAge >= fromAge && it.fromAge < toAge) {
                it.counts.addTo(sum, 1);
            }
        }
        return new CallCounts(sum);
    }

    /** Returns how far back the calls of {@code between(0, age)} reach, because a bucket counts as a whole. */
    public int reach(int age) {
        return buckets.stream()
                .filter(it -> it.fromAge < age)
                .mapToInt(Bucket::toAge)
                .reduce(age, Math::max);
    }

    /** Returns the age of the newest bucket, or the length of the series if it has none. */
    public int idleSeconds() {
        return buckets.isEmpty() ? SECONDS : buckets.get(0).fromAge;
    }

    /** Returns the number of calls that have been waiting for more than a second or two. */
    public long waiting() {
        return between(2, SECONDS).waiting();
    }

    /**
     * Returns the age at which buckets must begin to match the half minutes of this clock, so that times and charts
     * stay in place. The current second has begun, so it counts too.
     */
    public static int phaseAt(Instant now) {
        return Math.floorMod(now.getEpochSecond(), STEP_SECONDS) + 1;
    }

    /** Returns when a period began that reaches back to an age. The current second has the ages from 0 to 1. */
    public static Instant timeOf(int age, Instant now) {
        return now.truncatedTo(ChronoUnit.SECONDS).minusSeconds(age - 1L);
    }
}
