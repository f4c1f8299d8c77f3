package io.gossipdiscovery.internal.balancer;

import java.util.concurrent.TimeUnit;

/**
 * Collects evidence that an instance has more bad calls than its siblings, the service's other
 * instances with the same API version. A call is bad unless it succeeds, and is not {@linkplain
 * SiblingBaseline#isSlow slow}. Not thread-safe.
 *
 * <p>The method is the CUSUM test (Page, 1954). It compares two hypotheses: the instance is faulty
 * and fails a third of its calls, or it is as healthy as its siblings. Each call adds {@code
 * log(P(outcome | faulty) / P(outcome | healthy))} to a sum. A bad call therefore adds a lot if the
 * siblings rarely have bad calls, and little if they often do.
 *
 * <p>The detector keeps two such sums. The <em>suspicion</em> reacts to each call and fades
 * quickly, because its only effect is to move calls to a sibling. The <em>evidence</em> decides
 * whether the instance is reported as an outlier, and has a much higher threshold.
 *
 * <p>Each caller judges only by its own calls, so a quiet one needs about a minute to report a faulty instance.
 */
final class OutlierDetector {
    /**
     * The additional fraction of failed or slow calls that the statistical test expects from a
     * faulty instance. A value of 1/3 means that it fails or delays one in three calls that the
     * other instances would handle well.
     */
    private static final double EXTRA_BAD_SHARE = 1 / 3.0;

    /** The approximate number of recent calls that an instance's statistics cover. */
    private static final double WINDOW_CALLS = 200;

    /**
     * The fraction of failed or slow calls that is assumed for the other instances until real calls
     * have been observed.
     */
    private static final double PRIOR_BAD_SHARE = 0.2;

    /**
     * The maximum suspicion score. An instance's score rises with each failed call, and the higher
     * it is, the fewer calls the instance gets. The score falls by one every ten seconds, so with
     * this maximum a recovered instance gets its normal traffic back within a minute.
     */
    private static final double MAX_SUSPICION = 7;

    /**
     * Calls that are slow but successful raise an instance's suspicion score only up to this value.
     * A higher score diverts more calls, so a slow instance loses less traffic than a failing one,
     * which can reach {@link #MAX_SUSPICION}.
     */
    private static final double MAX_SUSPICION_IF_SLOW = 3;

    /** The most that one slow call adds, so that a single export or long poll moves no call. */
    private static final double MAX_STEP_IF_SLOW = 1;

    /**
     * An instance's suspicion score, which rises with bad calls and diverts traffic from it, falls
     * by one in this time.
     */
    private static final double FADE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * The calls within this interval are averaged into one sample for outlier detection, because
     * calls in a burst tend to fail together and are not independent evidence.
     */
    private static final long EVIDENCE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * An instance is reported as an outlier when its evidence score, which grows while it has more
     * bad calls than the other instances, exceeds this value. It remains an outlier until the score
     * falls to half of this value.
     */
    private static final double OUTLIER_EVIDENCE = 15;

    /**
     * The maximum of the score that marks an instance as an outlier. It is only slightly above the
     * threshold {@link #OUTLIER_EVIDENCE}, so that the score falls back soon after a recovery,
     * however long the instance was failing.
     */
    private static final double MAX_EVIDENCE = 18;

    /**
     * The counts of recent calls decay exponentially towards zero. A count below this value is
     * treated as no calls, to avoid dividing by a rounding error.
     */
    private static final double MIN_RECENT_CALLS = 1e-6;

    /** This many failures in a row, across all siblings, are an outage of the service. */
    private static final int OUTAGE_FAULTS = 7;

    /**
     * The number of calls that must be redirected away from an instance to lower its suspicion score by one, in
     * addition to the decay over time. At high call rates, a healthy instance often has a few bad calls in a row, and
     * would otherwise lose much of its share. This does not apply to a confirmed outlier.
     */
    private static final double FADE_CALLS = 100;

    /**
     * The interval between trial calls to an instance that has a high suspicion score but is not yet a confirmed
     * outlier. Trial calls require a call rate of at least {@link #BUSY_CALLS}.
     */
    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /**
     * The minimum number of calls in about ten seconds at which trial calls are made. At a lower rate, trials would put
     * too large a fraction of the calls at risk.
     */
    private static final double BUSY_CALLS = 80;

    private final SiblingBaseline group;
    private final DecayingCounter recentCalls = new DecayingCounter();
    private final DecayingCounter recentBadCalls = new DecayingCounter();
    private double calls;
    private double badCalls;
    private double failedCalls;
    private double suspicion;
    private long suspicionNanos;
    private double markedSuspicion;
    private long markedNanos;

    private double evidence;
    private long evidenceNanos;
    private double intervalCalls;
    private double intervalBadCalls;
    private boolean isOutlier;

    OutlierDetector(SiblingBaseline group) {
        this.group = group;
    }

    double suspicion(long nowNanos) {
        return Math.max(0, suspicion - Math.max(0, nowNanos - suspicionNanos) / FADE_NANOS);
    }

    /** Remembers the suspicion, for {@link #revertToMark}. */
    void mark(long nowNanos) {
        markedSuspicion = suspicion(nowNanos);
        markedNanos = nowNanos;
    }

    /** Takes back the suspicion that has arisen since {@link #mark}, because the fault behind it has ended. */
    void revertToMark(long nowNanos) {
        suspicion = Math.min(suspicion(nowNanos), markedSuspicion - (nowNanos - markedNanos) / FADE_NANOS);
        suspicionNanos = nowNanos;
    }

    /**
     * Returns whether the instance should get a trial call despite its suspicion score. Without trials, it would get
     * too few calls to be confirmed as an outlier.
     */
    boolean isTrialDue(long nowNanos) {
        return !isOutlier && nowNanos - suspicionNanos >= TRIAL_NANOS && group.recentCalls.at(nowNanos) >= BUSY_CALLS;
    }

    void callRedirected() {
        if (!isOutlier) {
            suspicion -= 1 / FADE_CALLS;
        }
    }

    boolean isOutlier() {
        return isOutlier;
    }

    void add(boolean isSuccess, boolean isSlow, long nowNanos) {
        boolean isBad = !isSuccess || isSlow;
        double siblingCalls = Math.max(0, group.calls - calls);
        // A failure is compared only with failures, so that it still stands out while a shared
        // database makes all calls slow.
        double siblingBadCalls = isSuccess ? group.badCalls - badCalls : group.failedCalls - failedCalls;
        double usualBadShare = (Math.max(0, siblingBadCalls) + PRIOR_BAD_SHARE) / (siblingCalls + 1);

        double before = suspicion(nowNanos);
        double limit = Math.max(
                before, isSuccess ? Math.min(before + MAX_STEP_IF_SLOW, MAX_SUSPICION_IF_SLOW) : MAX_SUSPICION);
        suspicion = Math.max(0, Math.min(before + logRatio(isBad, usualBadShare), limit));
        suspicionNanos = nowNanos;

        intervalCalls++;
        intervalBadCalls += isBad ? 1 : 0;
        if (siblingCalls < 1) {
            // Without other instances to compare with, an instance cannot be an outlier.
            evidence = 0;
        } else if (calls == 0 || nowNanos - evidenceNanos >= EVIDENCE_INTERVAL_NANOS) {
            // The baseline is the other instances' rate of failed or slow calls. Use their recent
            // rate if it is higher, because the long-term rate lags behind when all instances start
            // failing at once.
            double badShare = Math.max(usualBadShare, recentBadShareOfSiblings(nowNanos));
            double bad = intervalBadCalls / intervalCalls;
            double average = bad * logRatio(true, badShare) + (1 - bad) * logRatio(false, badShare);
            evidence = Math.max(0, Math.min(evidence + average, MAX_EVIDENCE));
            evidenceNanos = nowNanos;
            intervalCalls = 0;
            intervalBadCalls = 0;
        }
        isOutlier = evidence > (isOutlier ? OUTLIER_EVIDENCE / 2 : OUTLIER_EVIDENCE);
        count(isSuccess, isBad, nowNanos);
    }

    private static double logRatio(boolean isBad, double badShare) {
        return Math.log(1 - EXTRA_BAD_SHARE + (isBad ? EXTRA_BAD_SHARE / badShare : 0));
    }

    private double recentBadShareOfSiblings(long nowNanos) {
        double all = group.recentCalls.at(nowNanos) - recentCalls.at(nowNanos);
        double bad = group.recentBadCalls.at(nowNanos) - recentBadCalls.at(nowNanos);
        return all < MIN_RECENT_CALLS ? 0 : Math.min(1, bad / all);
    }

    private void count(boolean isSuccess, boolean isBad, long nowNanos) {
        // Leave failures during an outage of all instances out of the long-term rates. They would inflate the baseline
        // and hide an instance that keeps failing afterwards.
        if (isSuccess || group.faultsInARow < OUTAGE_FAULTS) {
            addToGroup(-1);
            calls += 1 - calls / WINDOW_CALLS;
            badCalls += (isBad ? 1 : 0) - badCalls / WINDOW_CALLS;
            failedCalls += (isSuccess ? 0 : 1) - failedCalls / WINDOW_CALLS;
            addToGroup(1);
        }
        recentCalls.increment(nowNanos);
        group.recentCalls.increment(nowNanos);
        if (isBad) {
            recentBadCalls.increment(nowNanos);
            group.recentBadCalls.increment(nowNanos);
        }
    }

    /**
     * Adds this instance's counts to the totals of its siblings, or subtracts them if the sign is
     * -1.
     */
    void addToGroup(int sign) {
        group.calls += sign * calls;
        group.badCalls += sign * badCalls;
        group.failedCalls += sign * failedCalls;
    }
}
