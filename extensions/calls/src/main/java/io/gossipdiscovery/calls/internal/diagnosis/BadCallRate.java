package io.gossipdiscovery.calls.internal.diagnosis;

import io.gossipdiscovery.internal.report.Sentences;
import java.util.List;
import java.util.Locale;

/**
 * How many calls of a period were bad. The evidence rests on the calls that were really counted,
 * and the rate on a sample that is scaled to the whole cluster.
 *
 * @param fromAge the seconds since the period ended
 * @param toAge the seconds since the period began
 */
record BadCallRate(long bad, long calls, double scaledBad, double scaledCalls, int fromAge, int toAge) {

    /**
     * The log-likelihood ratio above which a difference is no longer put down to chance. Three
     * failures in a row reach it against a rate of 2 %, and a circuit breaker may allow no more.
     */
    static final double SIGNIFICANT = 10;

    /** The ratio that is enough for a further question about a significant difference. */
    static final double LIKELY = 3;

    /** Has no calls, and has ended infinitely long ago. */
    static final BadCallRate NONE = new BadCallRate(0, 0, 0, 0, Integer.MAX_VALUE, 0);

    /** Adds up the buckets that begin at {@code fromAge} or later, and before {@code toAge}. */
    static BadCallRate between(List<BadCallRate> buckets, int fromAge, int toAge) {
        return buckets.stream()
                .filter(it -> it.fromAge >= fromAge && it.fromAge < toAge)
                .reduce(NONE, BadCallRate::plus);
    }

    BadCallRate plus(BadCallRate other) {
        return new BadCallRate(
                bad + other.bad,
                calls + other.calls,
                scaledBad + other.scaledBad,
                scaledCalls + other.scaledCalls,
                Math.min(fromAge, other.fromAge),
                Math.max(toAge, other.toAge));
    }

    /** Leaves out some of the calls, and keeps the period. */
    BadCallRate minus(BadCallRate part) {
        return new BadCallRate(
                bad - part.bad,
                calls - part.calls,
                scaledBad - part.scaledBad,
                scaledCalls - part.scaledCalls,
                fromAge,
                toAge);
    }

    /** Returns the rate from 0 to 1. */
    double value() {
        return calls == 0 ? 0 : Math.min(1, scaledBad / scaledCalls);
    }

    /**
     * Returns how much better their own rate explains these calls than a given one (a binomial
     * log-likelihood ratio). It is negative if their own rate is lower.
     */
    double evidenceAbove(double rate) {
        return Math.copySign(term(bad, rate) + term(calls - bad, 1 - rate), bad - calls * rate);
    }

    /**
     * Returns how much better two rates explain these calls and others than a common one. It is
     * negative if the rate of these calls is lower.
     */
    double evidenceAbove(BadCallRate other) {
        double common = (double) (bad + other.bad) / Math.max(1, calls + other.calls);
        return evidenceAbove(common) - other.evidenceAbove(common);
    }

    private double term(long count, double rate) {
        return count == 0 ? 0 : count * Math.log(count / (calls * rate));
    }

    String percentage() {
        return Sentences.percentage(Math.round(scaledBad), Math.round(scaledCalls));
    }

    /** Returns a text such as "9 of 10" or "none of 1,200". */
    String counts() {
        return String.format(Locale.ROOT, bad == 0 ? "none of %2$,d" : "%,d of %,d", bad, calls);
    }
}
