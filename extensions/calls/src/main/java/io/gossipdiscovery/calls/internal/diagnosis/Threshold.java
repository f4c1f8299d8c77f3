package io.gossipdiscovery.calls.internal.diagnosis;

import io.gossipdiscovery.calls.internal.balancer.CallCounts;
import io.gossipdiscovery.calls.internal.balancer.CallCounts.Counter;
import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.balancer.CallSeries.Bucket;
import io.gossipdiscovery.calls.internal.metrics.MemberCounts;
import io.gossipdiscovery.calls.internal.metrics.MemberGroup;
import java.util.ArrayList;
import java.util.List;

/**
 * Says which calls of a series are bad, and how many of them are too many. Errors have an absolute
 * standard, so a long outage never becomes normal. The other metrics are compared with the earliest
 * calls of the series.
 */
final class Threshold {

    /** A healthy service may have this rate of bad calls on top of the usual one. */
    private static final double TOLERANCE = 0.02;

    /** The baseline covers at least this time and this many calls, if the series is long enough. */
    private static final int BASELINE_SECONDS = 90;

    private static final int BASELINE_CALLS = 100;

    final Metric metric;

    /** The calls that show what is usual. There are none for errors. */
    final CallCounts baseline;

    /** A call is slow above the bound of this bin: twice the earlier p98, and at least 250 ms. */
    private final int slowBin;

    private final BadCallRate usual;

    Threshold(Metric metric, CallSeries series, CallSeries scaled) {
        this.metric = metric;
        // The oldest bucket is left out, because it may have the cold start of a process.
        int to = series.buckets().get(series.buckets().size() - 1).fromAge();
        int from = metric == Metric.ERRORS ? to : endOfBaseline(series);
        baseline = scaled.between(from, to);
        slowBin = Math.max(CallCounts.QUARTER_SECOND_BIN, baseline.binOfQuantile(1 - TOLERANCE) + 1);
        CallCounts counted = series.between(from, to);
        BadCallRate all = rateOf(new Bucket(from, to, counted), baseline);
        // A call that has failed could not get another status, so it says nothing about the usual
        // ones.
        usual = metric == Metric.LATENCY
                ? all
                : all.minus(new BadCallRate(0, counted.errors(), 0, baseline.get(Counter.ERRORS), from, to));
    }

    /**
     * Returns the age at which the baseline ends. It leaves the newer half of the calls to be
     * judged.
     */
    private static int endOfBaseline(CallSeries series) {
        List<Bucket> buckets = series.buckets();
        int index = buckets.size() - 1;
        long left = answered(series.between(0, buckets.get(index).fromAge()));
        long calls = 0;
        int seconds = 0;
        while (calls < left && (seconds < BASELINE_SECONDS || calls < BASELINE_CALLS)) {
            Bucket it = buckets.get(--index);
            calls += answered(it.counts());
            left -= answered(it.counts());
            seconds += it.toAge() - it.fromAge();
        }
        return buckets.get(index).fromAge();
    }

    private static long answered(CallCounts it) {
        return it.calls() - it.errors();
    }

    /** Returns whether the rate is high enough for a problem, if only by chance. */
    boolean isReachedBy(BadCallRate rate) {
        return rate.value() >= usual.value() + metric.minExcess;
    }

    /** Returns the evidence that these calls are not healthy, or zero if their rate is too low. */
    double evidenceOf(BadCallRate rate) {
        return isReachedBy(rate) ? rate.evidenceAbove(usual.value() + TOLERANCE) : 0;
    }

    /** Returns whether too many calls are bad, beyond chance. A short baseline is uncertain too. */
    boolean isExceededBy(BadCallRate rate) {
        return evidenceOf(rate) > BadCallRate.SIGNIFICANT
                && (metric == Metric.ERRORS || rate.evidenceAbove(usual) > BadCallRate.SIGNIFICANT)
                && (metric != Metric.LATENCY || areMoreFrequent(rate));
    }

    /**
     * Steady long polls and batches become a large share of the calls whenever the quick ones stop.
     */
    private boolean areMoreFrequent(BadCallRate rate) {
        return rate.scaledBad() / Math.max(rate.toAge() - rate.fromAge(), CallSeries.MINUTE)
                > 2 * usual.scaledBad() / (usual.toAge() - usual.fromAge());
    }

    /**
     * Returns the rate of each bucket, the newest first. Calls that are too young to be slow are
     * left out, because they would look like a recovery.
     */
    List<BadCallRate> ratesOf(CallSeries series, CallSeries scaled) {
        long minAge = metric == Metric.LATENCY ? Math.max(1, slowMillis() / 1000) + 1 : 0;
        List<BadCallRate> rates = new ArrayList<>();
        for (int i = 0; i < series.buckets().size(); i++) {
            BadCallRate it =
                    rateOf(series.buckets().get(i), scaled.buckets().get(i).counts());
            if (it.calls() > 0 && it.fromAge() >= minAge) {
                rates.add(it);
            }
        }
        return rates;
    }

    List<BadCallRate> ratesOf(MemberGroup<?> group) {
        return ratesOf(group.series(), group.scaled());
    }

    /** Returns the rate of one member since an age. */
    BadCallRate rateOf(MemberCounts member, int age) {
        return BadCallRate.between(ratesOf(member.series(), member.series()), 0, age);
    }

    private BadCallRate rateOf(Bucket real, CallCounts scaled) {
        return new BadCallRate(
                (long) bad(real.counts()),
                (long) judged(real.counts()),
                bad(scaled),
                judged(scaled),
                real.fromAge(),
                real.toAge());
    }

    private double bad(CallCounts counts) {
        return bad(counts, metric, slowBin);
    }

    static double bad(CallCounts counts, Metric metric, int slowBin) {
        return switch (metric) {
            case ERRORS -> counts.get(Counter.ERRORS);
            case CLIENT_ERRORS -> counts.get(Counter.CLIENT_ERRORS) - counts.get(Counter.NOT_FOUND);
            case REDIRECTS -> counts.get(Counter.REDIRECTS);
            case LATENCY -> counts.slowerThan(slowBin);
        };
    }

    /** A served 404 is no evidence of client errors, because scanners cause so many of them. */
    private double judged(CallCounts counts) {
        return switch (metric) {
            case ERRORS, REDIRECTS -> counts.get(Counter.CALLS);
            case CLIENT_ERRORS -> counts.get(Counter.CALLS) - counts.get(Counter.NOT_FOUND);
            case LATENCY -> counts.timed();
        };
    }

    long slowMillis() {
        return CallCounts.boundMillis(slowBin);
    }
}
