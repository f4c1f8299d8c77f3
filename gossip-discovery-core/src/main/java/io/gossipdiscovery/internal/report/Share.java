package io.gossipdiscovery.internal.report;

import java.util.List;

/**
 * How many calls of a period were bad, by some {@link Measure}.
 *
 * @param fromAge the seconds since the period ended
 * @param toAge the seconds since the period began
 */
record Share(long bad, long calls, int fromAge, int toAge) {

    /**
     * The log-likelihood ratio above which a difference is no longer put down to chance. Three
     * failures in a row reach it against a share of 2 %, and a circuit breaker may allow no more.
     */
    static final double SIGNIFICANT = 10;

    /** Has no calls, and has ended infinitely long ago. */
    static final Share NONE = new Share(0, 0, Integer.MAX_VALUE, 0);

    static Share sum(List<Share> all) {
        return all.stream().reduce(NONE, Share::plus);
    }

    Share plus(Share other) {
        return new Share(
                bad + other.bad,
                calls + other.calls,
                Math.min(fromAge, other.fromAge),
                Math.max(toAge, other.toAge));
    }

    long good() {
        return calls - bad;
    }

    /** Returns the share from 0 to 1. */
    double value() {
        return calls == 0 ? 0 : (double) bad / calls;
    }

    /**
     * Returns how much better their own share explains these calls than a given one (a binomial
     * log-likelihood ratio).
     */
    double evidenceAgainst(double share) {
        return term(bad, share) + term(good(), 1 - share);
    }

    private double term(long count, double share) {
        return count == 0 ? 0 : count * Math.log(count / (calls * share));
    }

    /** Returns how much better two shares explain these calls and others than a common one. */
    double evidenceOfDifference(Share other) {
        if (bad * other.calls == other.bad * calls) {
            return 0;
        }
        double common = (double) (bad + other.bad) / (calls + other.calls);
        return evidenceAgainst(common) + other.evidenceAgainst(common);
    }

    String percentage() {
        return Sentences.percentage(bad, calls);
    }
}
