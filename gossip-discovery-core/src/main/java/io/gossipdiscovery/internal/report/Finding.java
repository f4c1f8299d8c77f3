package io.gossipdiscovery.internal.report;

import io.gossipdiscovery.internal.balancer.CallSeries;
import io.gossipdiscovery.internal.balancer.Symptom;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Too many calls of a series are bad. This is the only rule that judges calls for people, whether
 * they are those of one process or of the whole cluster.
 *
 * <p>Errors have an absolute standard, so a long outage never becomes normal. Declined and slow
 * calls may be normal, so only a large rise counts.
 */
record Finding(Measure measure, Change change, CallSeries series) {

    /** The share of errors from which there is a finding. */
    static final double MIN_ERRORS = 0.05;

    /** The share of errors that a healthy service may have. A finding exceeds it beyond chance. */
    private static final double HEALTHY_ERRORS = 0.02;

    /**
     * How long a finding outlasts the latest bad call, unless good ones end it. An open circuit
     * breaker stops the calls, for one minute by default, although they still fail for the
     * application.
     */
    static final int MEMORY_SECONDS = 120;

    /** After this time without a call, a finding is told in the past tense. */
    private static final int IDLE_SECONDS = 10;

    static Optional<Finding> in(CallSeries series, Measure measure) {
        // Calls that hang may occupy all threads, so that no further ones start.
        boolean mayHang = measure.seconds > 0 && series.waiting() > 0;
        if (measure.badOf(series.between(0, MEMORY_SECONDS)) == 0 && !mayHang) {
            return Optional.empty();
        }
        List<Share> shares = measure.sharesOf(series);
        return Optional.of(new Finding(measure, Change.in(shares), series))
                .filter(
                        it ->
                                measure == Measure.ERRORS
                                        ? exceedsStandard(it.change.now())
                                        : it.isLargeRise(shares));
    }

    static boolean exceedsStandard(Share share) {
        return share.value() >= MIN_ERRORS
                && share.evidenceAgainst(HEALTHY_ERRORS) > Share.SIGNIFICANT;
    }

    private boolean isLargeRise(List<Share> shares) {
        Share earlier =
                Share.sum(shares.stream().filter(it -> it.fromAge() >= change.age()).toList());
        return change.isSeen()
                && change.now().value() >= earlier.value() + Change.LARGE
                && areGoodCallsMissing()
                && !isHardlySlower();
    }

    /**
     * Returns whether clearly fewer good calls are made than before. That tells a fault from a
     * batch of long or declined calls, which comes on top of the good ones.
     */
    private boolean areGoodCallsMissing() {
        Share before = change.before();
        Share now = change.now();
        double usualRate = (double) before.good() / (before.toAge() - before.fromAge());
        // The calls of the latest seconds are too young to be judged.
        double expected = usualRate * (now.toAge() - measure.seconds - 1);
        // If none of n expected calls comes, the log-likelihood ratio is n.
        return expected - now.good() > Math.max(Share.SIGNIFICANT, Change.LARGE * expected);
    }

    /**
     * Calls that took 0.9 s and now take 1.1 s have all passed a limit, but have hardly changed.
     */
    private boolean isHardlySlower() {
        long before = meanMillis(change.before());
        return measure.seconds > 0
                && 2 * before > Math.max(1000L * measure.seconds, meanMillis(change.now()));
    }

    private long meanMillis(Share period) {
        return series.between(period.fromAge(), period.toAge()).meanMillis();
    }

    /** Returns whether most calls fail. */
    boolean isSevere() {
        return measure == Measure.ERRORS && change.now().value() > 0.5;
    }

    private boolean isPast() {
        return series.buckets().get(0).fromAge() >= IDLE_SECONDS && series.waiting() == 0;
    }

    /**
     * Returns a sentence such as "24 % of the calls to stock fail."
     *
     * @param which a text such as "to stock"
     */
    String summary(String which) {
        return "%s of the %s %s %s."
                .formatted(
                        change.now().percentage(),
                        isPast() ? "latest calls" : "calls",
                        which,
                        measure.verb(isPast()));
    }

    /** Returns the earlier level, or an empty string if it is unknown. */
    String before() {
        return change.isSeen() ? change.before().percentage() : "";
    }

    /** Returns the counts behind the summary, as sentences. */
    String evidence(Symptom latestError) {
        Share now = change.now();
        String counts = String.format(Locale.ROOT, "That is %,d of %,d", now.bad(), now.calls());
        String how =
                switch (measure) {
                    case ERRORS -> ", of which the latest " + latestError.text() + ".";
                    case DECLINED -> ", with a status such as 401, 404 or 429.";
                    default ->
                            (series.waiting() == 0
                                            ? "."
                                            : ", with " + series.waiting() + " still waiting.")
                                    + durations();
                };
        return counts
                + how
                + (isPast() ? " No call has followed, as with an open circuit breaker." : "");
    }

    private String durations() {
        long millis = meanMillis(change.now());
        // While calls hang, only the quick ones have a duration.
        return millis < 1000L * measure.seconds
                ? ""
                : " The mean duration has risen from %s to %s."
                        .formatted(
                                Sentences.duration(meanMillis(change.before())),
                                Sentences.duration(millis));
    }
}
