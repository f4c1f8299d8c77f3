package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.calls.internal.balancer.PriorityLevel.Member;
import io.gossipdiscovery.internal.balancer.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Schedules occasional trial calls to a priority level that gets no traffic because its instances
 * were failing. The trials show whether the instances have recovered. Not thread-safe.
 *
 * <p>If a trial call succeeds, the next trial follows at once and goes to the same instance. This
 * repeats until the instance counts as healthy again. A recovery is thus confirmed quickly, while
 * an instance that keeps failing gets few calls.
 */
final class RecoveryTrials {
    /**
     * One call in this many may be sent to a failing instance, to test whether it has recovered.
     */
    private static final int CALLS_PER_TRIAL = 200;

    /**
     * The time after which a failing instance gets a trial call, even if there have been fewer than
     * {@link #CALLS_PER_TRIAL} calls since the last one.
     */
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final DoubleSupplier random;

    /**
     * Counts down the calls until the next trial call, which tests whether a failing instance has
     * recovered. A value of 0 means that the trial is due now.
     */
    private int callsUntilTrial;

    private long lastNanos;

    /**
     * The instance that received the latest trial call, which is preferred for the next one. Null
     * if that call failed.
     */
    private @Nullable RankedInstance latest;

    private boolean isRunning;

    RecoveryTrials(DoubleSupplier random) {
        this.random = random;
    }

    void countCall(long nowNanos) {
        boolean isTime = callsUntilTrial > 0 && nowNanos - lastNanos >= INTERVAL_NANOS;
        callsUntilTrial = isTime ? 0 : Math.max(0, callsUntilTrial - 1);
    }

    /**
     * Returns a failing instance that should get the next call as a test of its recovery, or null
     * if no trial is due. A standby instance is not tested while a preferred instance is healthy,
     * because it would get no calls anyway.
     */
    <T> @Nullable Member<T> start(List<PriorityLevel<T>> levels, double[] shares, long nowNanos) {
        if (callsUntilTrial > 0) {
            return null;
        }
        List<Member<T>> failing = new ArrayList<>();
        double healthy = 0;
        for (int i = 0; i < shares.length && healthy < 1; i++) {
            PriorityLevel<T> level = levels.get(i);
            boolean hasCalls = shares[i] > 0 && TrafficSplit.substitute(levels, level, nowNanos) == level;
            if (hasCalls) {
                healthy += level.health(nowNanos);
            } else if (level.failureRate() >= HealthScore.RECOVERED_RATE || level.servesLessThan(levels.get(0))) {
                failing.addAll(level.members);
            }
        }
        return startAmong(failing, nowNanos);
    }

    /**
     * Starts a trial call and returns its instance, or null if none in the list {@linkplain HealthScore#needsTrial
     * needs a trial}. Chooses {@link #latest} again if it still needs one, and otherwise chooses at random.
     */
    private <T> @Nullable Member<T> startAmong(List<Member<T>> members, long nowNanos) {
        List<Member<T>> failing =
                members.stream().filter(it -> it.record().health.needsTrial()).toList();
        if (failing.isEmpty()) {
            return null;
        }
        Member<T> any = failing.get((int) (random.getAsDouble() * failing.size()));
        Member<T> chosen =
                failing.stream().filter(it -> it.record() == latest).findFirst().orElse(any);
        latest = chosen.record();
        isRunning = true;
        callsUntilTrial = CALLS_PER_TRIAL;
        lastNanos = nowNanos;
        return chosen;
    }

    void callEnded(RankedInstance record, Outcome outcome) {
        if (isRunning && record == latest) {
            isRunning = false;
            boolean hasFailedBefore = record.health.failureRate() >= HealthScore.RECOVERED_RATE;
            if (outcome.isFault() || outcome == Outcome.ABANDONED || outcome != Outcome.SUCCESS && !hasFailedBefore) {
                latest = null;
            } else {
                callsUntilTrial = 1;
            }
        }
    }
}
