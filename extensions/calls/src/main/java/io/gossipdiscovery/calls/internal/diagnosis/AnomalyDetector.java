package io.gossipdiscovery.calls.internal.diagnosis;

import static io.gossipdiscovery.calls.internal.diagnosis.BadCallRate.LIKELY;
import static io.gossipdiscovery.calls.internal.diagnosis.BadCallRate.NONE;
import static io.gossipdiscovery.calls.internal.diagnosis.BadCallRate.SIGNIFICANT;

import io.gossipdiscovery.calls.internal.balancer.CallCounts;
import io.gossipdiscovery.calls.internal.balancer.CallSeries;
import io.gossipdiscovery.calls.internal.metrics.MemberGroup;
import java.util.List;
import java.util.Optional;

/**
 * Finds out whether too many calls of a series are bad.
 * This is the rule behind each problem about calls, whether
 * callers or instances have counted them.
 *
 * <p>There is a problem if the recent calls exceed a {@link Threshold} beyond chance, and for more
 * than a moment. It ends when the latest calls are healthy. Recent calls are those of any period up
 * to now that is within the last minute or the last 400 calls. The rule has no state, and its cost
 * is linear in the number of buckets.
 *
 * <p>Trying every period dates a fault, and keeps earlier healthy calls from diluting its rate. A single bad moment
 * is no problem, because each kill of an instance causes one.
 */
record AnomalyDetector(Threshold threshold, CallSeries series, List<BadCallRate> buckets) {

    private static final int RECENT_CALLS = 400;

    /** The length of a glitch, such as the end of the calls that a killed instance was running. */
    private static final int MOMENT_SECONDS = 3;

    /** After this time with healthy calls or with none, an anomaly has ended or is idle. */
    private static final int PAUSE_SECONDS = 10;

    /** After this time with healthy calls, an anomaly is forgotten. */
    private static final int END_SECONDS = 30;

    /**
     * How long an anomaly outlasts its latest bad call, unless good ones end it. An open circuit
     * breaker stops the calls, for one minute by default, although they still fail for the
     * application.
     */
    private static final int MEMORY_SECONDS = 120;

    static Optional<Anomaly> among(MemberGroup<?> group, Metric metric) {
        return in(group.series(), group.scaled(), metric);
    }

    /** Returns the anomaly of a series, or empty if it has had none lately. */
    static Optional<Anomaly> in(CallSeries series, CallSeries scaled, Metric metric) {
        if (series.buckets().isEmpty() || !mayHaveBeenBadLately(series, metric)) {
            return Optional.empty();
        }
        Threshold threshold = new Threshold(metric, series, scaled);
        List<BadCallRate> buckets = threshold.ratesOf(series, scaled);
        if (metric == Metric.ERRORS) {
            splitOffLastErrors(buckets, series.consecutiveErrors());
        }
        return new AnomalyDetector(threshold, scaled, buckets).detect();
    }

    /** Most series are healthy, and this settles them without a threshold. */
    private static boolean mayHaveBeenBadLately(CallSeries series, Metric metric) {
        CallCounts lately = series.between(0, MEMORY_SECONDS);
        return Threshold.bad(lately, metric, CallCounts.QUARTER_SECOND_BIN) > 0
                || (metric == Metric.LATENCY && series.waiting() > 0);
    }

    private Optional<Anomaly> detect() {
        BadCallRate recent = worstPeriod(RECENT_CALLS, PAUSE_SECONDS);
        int healthySeconds = healthySeconds(recent);
        if (recent.calls() == 0 || healthySeconds >= END_SECONDS || !wasBadLately()) {
            return Optional.empty();
        }
        BadCallRate whole = worstPeriod(Long.MAX_VALUE, END_SECONDS);
        int age = whole.toAge();
        boolean isMostlyBad = recent.minus(between(0, healthySeconds)).value() > 0.5;
        boolean isDated = between(0, age + CallSeries.STEP_SECONDS + 1).calls() > whole.calls();
        // The adjacent bucket may have the first seconds of the fault.
        BadCallRate earlier = between(age + 1, age + CallSeries.MINUTE);
        return Optional.of(
                new Anomaly(threshold, series, stateAfter(healthySeconds), recent, isMostlyBad, age, isDated, earlier));
    }

    private Anomaly.State stateAfter(int healthySeconds) {
        if (healthySeconds >= PAUSE_SECONDS) {
            return Anomaly.State.ENDED;
        }
        return series.idleSeconds() >= PAUSE_SECONDS && series.waiting() == 0
                ? Anomaly.State.IDLE
                : Anomaly.State.ONGOING;
    }

    /**
     * Gives the errors with which the calls end a bucket of their own. A circuit breaker allows
     * only a few, and the earlier calls in their bucket would hide them.
     */
    private static void splitOffLastErrors(List<BadCallRate> buckets, long consecutiveErrors) {
        long left = consecutiveErrors;
        for (int i = 0; i < buckets.size() && left > 0 && buckets.get(i).bad() > 0; i++) {
            BadCallRate it = buckets.get(i);
            if (it.bad() < it.calls()) {
                long count = Math.min(left, it.bad());
                double scaled = it.scaledBad() * count / it.bad();
                BadCallRate last = new BadCallRate(count, count, scaled, scaled, it.fromAge(), it.toAge());
                buckets.set(i, last);
                buckets.add(i + 1, it.minus(last));
                return;
            }
            left -= it.bad();
        }
    }

    /**
     * Returns the period up to now that exceeds the threshold most clearly, or {@code NONE}.
     *
     * @param maxCalls how many calls a period may have if it is longer than a minute
     * @param gapSeconds healthy calls for this time separate an anomaly from an earlier one
     */
    private BadCallRate worstPeriod(long maxCalls, int gapSeconds) {
        BadCallRate worst = NONE;
        BadCallRate period = NONE;
        BadCallRate worstMoment = NONE;
        for (int i = 0; i < buckets.size() && (period.calls() < maxCalls || period.toAge() < CallSeries.MINUTE); i++) {
            period = period.plus(buckets.get(i));
            BadCallRate moment = momentFrom(i);
            worstMoment = moment.bad() > worstMoment.bad() ? moment : worstMoment;
            if (threshold.evidenceOf(period) > threshold.evidenceOf(worst)
                    && threshold.isExceededBy(period)
                    && isLasting(period.minus(worstMoment))) {
                worst = period;
            } else if (worst.calls() > 0
                    && period.toAge() - worst.toAge() >= gapSeconds
                    && isHealthy(period.minus(worst), worst)) {
                break;
            }
        }
        return worst;
    }

    /** Returns the calls of a bucket, and of the newer ones into which a glitch could extend. */
    private BadCallRate momentFrom(int index) {
        BadCallRate first = buckets.get(index);
        BadCallRate moment = first;
        for (int i = index - 1; i >= 0 && first.fromAge() - buckets.get(i).toAge() < MOMENT_SECONDS - 1; i--) {
            moment = moment.plus(buckets.get(i));
        }
        return moment;
    }

    /**
     * Returns whether a period is bad without its worst moment, or no call has followed that
     * moment.
     */
    private boolean isLasting(BadCallRate rest) {
        return rest.calls() == 0 ? rest.fromAge() >= MOMENT_SECONDS : threshold.evidenceOf(rest) > LIKELY;
    }

    private boolean isHealthy(BadCallRate some, BadCallRate bad) {
        return !threshold.isReachedBy(some) && bad.evidenceAbove(some) > SIGNIFICANT;
    }

    private int healthySeconds(BadCallRate stated) {
        BadCallRate healthy = NONE;
        BadCallRate latest = NONE;
        for (int i = 0; latest.calls() < stated.calls(); i++) {
            latest = latest.plus(buckets.get(i));
            if (isHealthy(latest, stated.minus(latest))
                    && stated.minus(latest).evidenceAbove(latest)
                            > stated.minus(healthy).evidenceAbove(healthy)) {
                healthy = latest;
            }
        }
        return healthy.toAge();
    }

    /** Calls that hang may occupy all threads, so that no further ones start. */
    private boolean wasBadLately() {
        return between(0, MEMORY_SECONDS).bad() > 0 || threshold.metric == Metric.LATENCY && series.waiting() > 0;
    }

    private BadCallRate between(int fromAge, int toAge) {
        return BadCallRate.between(buckets, fromAge, toAge);
    }
}
