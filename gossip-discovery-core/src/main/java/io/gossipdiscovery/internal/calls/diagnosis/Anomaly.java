package io.gossipdiscovery.internal.calls.diagnosis;

import static io.gossipdiscovery.internal.calls.diagnosis.BadCallRate.LIKELY;
import static io.gossipdiscovery.internal.calls.diagnosis.BadCallRate.NONE;
import static io.gossipdiscovery.internal.calls.diagnosis.BadCallRate.SIGNIFICANT;

import io.gossipdiscovery.internal.calls.balancer.CallSeries;
import io.gossipdiscovery.internal.calls.balancer.Symptom;
import io.gossipdiscovery.internal.calls.metrics.MemberGroup;
import io.gossipdiscovery.internal.report.Sentences;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Too many calls of a series are bad. This is the only rule that judges calls for people, whether
 * callers or instances have counted them.
 *
 * <p>There is a problem if the recent calls exceed a {@link Threshold} beyond chance, and for more
 * than a moment. It ends when the latest calls are healthy. Recent calls are those of any period up
 * to now that is within the last minute or the last 400 calls. The rule has no state, and its cost
 * is linear in the number of buckets.
 */
final class Anomaly {

    private static final int RECENT_CALLS = 400;

    /** The length of a glitch, such as the end of the calls that a killed instance was running. */
    private static final int MOMENT_SECONDS = 3;

    /** After this time with healthy calls or with none, an anomaly is told in the past tense. */
    private static final int PAUSE_SECONDS = 10;

    /** After this time with healthy calls, an anomaly has ended. */
    private static final int END_SECONDS = 30;

    /**
     * How long an anomaly outlasts its latest bad call, unless good ones end it. An open circuit
     * breaker stops the calls, for one minute by default, although they still fail for the
     * application.
     */
    static final int MEMORY_SECONDS = 120;

    final Threshold threshold;

    /** The calls since the anomaly began. */
    final BadCallRate whole;

    /** The recent calls that exceed the threshold most clearly, or all if none does any more. */
    final BadCallRate stated;

    /** For how many seconds the calls have been healthy again. */
    final int healthySeconds;

    final boolean hasEnded;
    private final CallSeries series;
    private final List<BadCallRate> buckets;

    private Anomaly(Threshold threshold, CallSeries series, List<BadCallRate> buckets) {
        this.threshold = threshold;
        this.series = series;
        this.buckets = buckets;
        whole = worstPeriod(Long.MAX_VALUE, END_SECONDS);
        BadCallRate recent = whole.calls() == 0 ? NONE : worstPeriod(RECENT_CALLS, PAUSE_SECONDS);
        stated = recent.calls() == 0 ? whole : recent;
        healthySeconds = healthySeconds();
        hasEnded = recent.calls() == 0 || healthySeconds >= END_SECONDS || !wasBadWithin(MEMORY_SECONDS);
    }

    static Optional<Anomaly> among(MemberGroup<?> group, Metric metric) {
        return in(group.series(), group.scaled(), metric);
    }

    /**
     * Returns the anomaly that a series has, or that has only just {@linkplain #hasEnded ended}.
     */
    static Optional<Anomaly> in(CallSeries series, CallSeries scaled, Metric metric) {
        if (series.buckets().isEmpty()) {
            return Optional.empty();
        }
        Threshold threshold = new Threshold(metric, series, scaled);
        List<BadCallRate> buckets = threshold.ratesOf(series, scaled);
        if (metric == Metric.ERRORS) {
            splitOffLastErrors(buckets, series.lastErrors());
        }
        return Optional.of(new Anomaly(threshold, scaled, buckets)).filter(Anomaly::isRemembered);
    }

    /**
     * Gives the errors with which the calls end a bucket of their own. A circuit breaker allows
     * only a few, and the earlier calls in their bucket would hide them.
     */
    private static void splitOffLastErrors(List<BadCallRate> buckets, long lastErrors) {
        long left = lastErrors;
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

    private int healthySeconds() {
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

    /**
     * The circuit breakers of a chain close one after the other, so an end is remembered for
     * longer.
     */
    private boolean isRemembered() {
        int seconds = isIdle() ? MEMORY_SECONDS : 2 * MEMORY_SECONDS;
        return whole.calls() > 0 && healthySeconds < seconds && wasBadWithin(seconds);
    }

    /** Calls that hang may occupy all threads, so that no further ones start. */
    private boolean wasBadWithin(int seconds) {
        return between(0, seconds).bad() > 0 || metric() == Metric.LATENCY && series.waiting() > 0;
    }

    Metric metric() {
        return threshold.metric;
    }

    BadCallRate between(int fromAge, int toAge) {
        return BadCallRate.between(buckets, fromAge, toAge);
    }

    /** Returns the seconds since the anomaly began, or else since the series begins. */
    int age() {
        return whole.toAge();
    }

    /**
     * Returns the age at which the first bucket of the anomaly ends. It had certainly begun by
     * then.
     */
    int minAge() {
        return buckets.stream()
                .mapToInt(BadCallRate::fromAge)
                .filter(it -> it < age())
                .max()
                .orElseThrow();
    }

    /**
     * Returns whether there were calls shortly before the anomaly. Otherwise, its start is unknown.
     */
    boolean isDated() {
        return between(0, age() + CallSeries.STEP_SECONDS + 1).calls() > whole.calls();
    }

    /** Returns the earlier rate, or an empty string if it is unknown. */
    String earlierRate() {
        // The adjacent bucket may have the first seconds of the fault.
        BadCallRate earlier = between(age() + 1, age() + CallSeries.MINUTE);
        return earlier.calls() > 0 ? earlier.percentage() : "";
    }

    long medianMillis() {
        return series.between(0, stated.toAge()).quantileMillis(0.5);
    }

    boolean isOver() {
        return hasEnded || healthySeconds >= PAUSE_SECONDS;
    }

    /** Returns the rate without the healthy calls that have followed. */
    double peakRate() {
        return stated.minus(between(0, healthySeconds)).value();
    }

    boolean isMostlyBad() {
        return peakRate() > 0.5;
    }

    /** Returns whether most calls fail. */
    boolean isCritical() {
        return metric() == Metric.ERRORS && stated.value() > 0.5 && !isOver();
    }

    private boolean isIdle() {
        return series.idleSeconds() >= PAUSE_SECONDS && series.waiting() == 0;
    }

    /**
     * Returns a sentence such as "24 % of the calls to stock fail."
     *
     * @param which a text such as "calls to stock"
     */
    String summary(String which) {
        boolean isPast = isIdle() || isOver();
        return "%s of the %s%s %s."
                .formatted(stated.percentage(), isPast ? "recent " : "", which, threshold.verb(isPast));
    }

    /**
     * Returns the counts behind the summary, as sentences.
     *
     * @param latestError how the latest failed call has ended, or null for served requests
     */
    String evidence(@Nullable Symptom latestError) {
        StringBuilder text = new StringBuilder("That is " + stated.counts());
        if (stated.scaledCalls() > stated.calls()) {
            text.append(" in a sample");
        }
        if (metric() == Metric.ERRORS && latestError != null && latestError != Symptom.ERROR && !isOver()) {
            text.append(", of which the latest ").append(latestError.text());
        }
        if (metric() == Metric.LATENCY) {
            text.append(series.waiting() == 0 ? "" : ", with " + series.waiting() + " still waiting");
            text.append(". The p95 latency rose from about %s to %s"
                    .formatted(
                            Sentences.duration(threshold.baseline.quantileMillis(0.95)),
                            Sentences.duration(series.between(stated.fromAge(), stated.toAge())
                                    .quantileMillis(0.95))));
        }
        if (isOver()) {
            text.append(". The latest ones are healthy");
        } else if (isIdle() && latestError != null) {
            text.append(". No call has followed, as with an open circuit breaker");
        }
        return text + ".";
    }
}
