package io.gossipdiscovery.internal.calls.balancer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The calls of the last 15 minutes in time buckets. Times are ages in seconds, because the clocks
 * of the nodes differ. Immutable.
 *
 * @param buckets the newest first. Those without calls are left out
 * @param lastErrors the consecutive errors with which the calls end. A circuit breaker stops the
 *     calls after a few of them, and the earlier calls in their bucket would hide them
 */
public record CallSeries(List<Bucket> buckets, long lastErrors) {

    /** The age at which calls are forgotten. */
    public static final int SECONDS = 15 * 60;

    /** The length of the oldest buckets, and of a step in a chart. */
    public static final int STEP_SECONDS = 30;

    /** No bucket spans this age, so that the figures of the last minute are exact. */
    public static final int MINUTE = 60;

    public static final CallSeries EMPTY = new CallSeries(List.of(), 0);

    /** The calls from an age, inclusive, to a greater one, exclusive. */
    public record Bucket(int fromAge, int toAge, CallCounts counts) {}

    /**
     * Returns whether a bucket begins at an age. Buckets get longer with their age.
     *
     * @param phase an age at which a step begins. The asking node passes the time since its latest
     *     half minute, so that the buckets stay in place from one request to the next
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
        // The last errors of a caller that has stopped earlier are not in the newest bucket.
        long lastErrors = all.stream()
                .map(seriesOf)
                .filter(it -> !it.buckets.isEmpty() && it.idleSeconds() == buckets.get(0).fromAge)
                .mapToLong(CallSeries::lastErrors)
                .sum();
        return new CallSeries(buckets, lastErrors);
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

    /** Returns the age of the newest bucket, or the length of the series if it has none. */
    public int idleSeconds() {
        return buckets.isEmpty() ? SECONDS : buckets.get(0).fromAge;
    }

    /** Returns the number of calls that have been waiting for more than a second or two. */
    public long waiting() {
        return between(2, SECONDS).waiting();
    }
}
