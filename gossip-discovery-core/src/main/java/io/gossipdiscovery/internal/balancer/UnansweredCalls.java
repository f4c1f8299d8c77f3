package io.gossipdiscovery.internal.balancer;

import static java.util.concurrent.TimeUnit.SECONDS;

import org.jspecify.annotations.Nullable;

/**
 * The calls to one instance since its last response of any status. They wait, have failed, or were cancelled without a
 * report. Not thread-safe.
 *
 * <p>The request may be the cause, as with a long poll. So these calls count only as far as the siblings answer the
 * calls that began later: if they leave a share <i>p</i> of those unanswered, a healthy instance misses <i>n</i> calls in
 * a row with the probability <i>p<sup>n</sup></i>. The <em>evidence</em> is the negative logarithm of that.
 */
final class UnansweredCalls {
    /** With this evidence, an instance is unresponsive. The chance for a healthy one is about 1 in 1,000. */
    private static final double UNRESPONSIVE_EVIDENCE = 7;

    /** A report needs this evidence, or {@link #REPORTED_CONNECTIONS} failed connections. */
    private static final double REPORTED_EVIDENCE = 12;

    private static final int REPORTED_CONNECTIONS = 3;

    /** The pause before a trial call is up to this multiple of the silence until then, in time and in calls to the service. */
    private static final int MAX_BACKOFF = 3;

    private static final double MIN_TRIAL_NANOS = (double) SECONDS.toNanos(1);
    private static final double MAX_TRIAL_NANOS = (double) SECONDS.toNanos(13);
    private static final int MIN_TRIAL_CALLS = 10;
    private static final int MAX_TRIAL_CALLS = 100;

    /** After this pause, {@link #MIN_TRIAL_CALLS} suffice, so that a quiet caller notices a recovery too. */
    private static final long QUIET_TRIAL_NANOS = SECONDS.toNanos(60);

    /** The counters of a whole service, against which the silence of each instance is measured. */
    static final class Totals {
        long calls;

        /** Leaves out server errors, or an instance that fails quickly would attract the calls of those that work. */
        long answers;

        int running;
    }

    private final Totals totals;

    private int calls;
    private long firstNanos;
    private long lastNanos;

    /** The service's counters at the first of these calls, as if all calls that were running then had been answered. */
    private long callsBefore;

    private long answersBefore;
    private long callsAtLast;

    /** The failed connections among these calls, or null if there was none. */
    @Nullable
    Ejection ejection;

    /** Whether the instance's node has left a ping unanswered while a call waits. */
    boolean isNodeSilent;

    UnansweredCalls(Totals totals) {
        this.totals = totals;
    }

    boolean isEmpty() {
        return calls == 0;
    }

    void start(long nowNanos) {
        if (calls++ == 0) {
            firstNanos = nowNanos;
            callsBefore = totals.calls;
            answersBefore = totals.answers + totals.running;
        }
        totals.calls++;
        markLastCall(nowNanos);
    }

    void markLastCall(long nowNanos) {
        lastNanos = nowNanos;
        callsAtLast = totals.calls;
    }

    /** Returns whether the instance has answered no call since this one began. */
    boolean includes(Call<?> call) {
        return calls > 0 && call.startNanos - firstNanos >= 0;
    }

    /** Takes back a call that has told nothing about the instance. If it was a trial, the next one is due soon. */
    void withdraw(Call<?> call) {
        totals.calls--;
        if (includes(call)) {
            calls--;
            if (call.startNanos == lastNanos) {
                lastNanos = firstNanos;
                callsAtLast = callsBefore;
            }
        }
    }

    void connectionFailed(ConnectionFailure failure, long nowNanos) {
        ejection = ejection == null
                ? new Ejection(failure, 1, nowNanos, nowNanos)
                : new Ejection(failure, ejection.failures() + 1, ejection.sinceNanos(), nowNanos);
    }

    void clear() {
        calls = 0;
        ejection = null;
        isNodeSilent = false;
    }

    boolean isLate(long nowNanos) {
        return calls > 0 && nowNanos - firstNanos > SiblingBaseline.GRACE_NANOS;
    }

    boolean isUnresponsive(long nowNanos) {
        return ejection != null || isNodeSilent || (isLate(nowNanos) && evidence() >= UNRESPONSIVE_EVIDENCE);
    }

    private double evidence() {
        return calls * evidencePerCall();
    }

    private double evidencePerCall() {
        long others = callsOfOthers();
        long answered = Math.max(0, Math.min(others, totals.answers - answersBefore));
        return Math.log((others + 1.0) / (others - answered + 1));
    }

    private long callsOfOthers() {
        return Math.max(0, totals.calls - callsBefore - calls);
    }

    /** Returns whether the instance should get a call although it is avoided, so that it can show that it answers. */
    boolean isTrialDue(long ejectionNanos, long nowNanos) {
        long waited = nowNanos - lastNanos;
        // If the siblings miss over a fifth of their calls, a healthy instance may well miss several trials.
        double backoff =
                ejection != null || isNodeSilent ? MAX_BACKOFF : Math.min(MAX_BACKOFF, Math.pow(evidencePerCall(), 2));
        double pause = Math.max(MIN_TRIAL_NANOS, Math.min(backoff * (lastNanos - firstNanos), MAX_TRIAL_NANOS));
        double gap = waited < QUIET_TRIAL_NANOS ? Math.min(backoff * (callsAtLast - callsBefore), MAX_TRIAL_CALLS) : 0;
        return (waited >= pause && totals.calls - callsAtLast >= Math.max(MIN_TRIAL_CALLS, gap))
                || (ejection != null && ejectionNanos > 0 && waited >= ejectionNanos);
    }

    /** Returns how the calls fail, if they have done so for the given time and beyond doubt. */
    Unresponsive.@Nullable Failure failureToReport(long lastingNanos, long nowNanos) {
        if (calls == 0 || nowNanos - firstNanos < lastingNanos) {
            return null;
        }
        if (ejection != null && ejection.failures() >= REPORTED_CONNECTIONS) {
            return ejection.failure() == ConnectionFailure.TLS
                    ? Unresponsive.Failure.HANDSHAKE
                    : Unresponsive.Failure.CONNECTION;
        }
        return evidence() >= REPORTED_EVIDENCE ? Unresponsive.Failure.TIMEOUT : null;
    }
}
