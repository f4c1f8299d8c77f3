package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.internal.catalog.Target;
import io.gossipdiscovery.internal.report.calls.CallStatistics;
import io.gossipdiscovery.internal.report.calls.CallStatistics.Outlier;
import io.gossipdiscovery.internal.report.calls.Ejection;
import io.gossipdiscovery.internal.report.calls.InstanceFault;
import io.gossipdiscovery.routing.Candidate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The call statistics, health and connection state that a {@link Balancer} keeps for one service
 * instance. Not thread-safe.
 */
final class TrackedInstance {
    /** The number of recent calls that {@link CallStatistics} reports on. */
    private static final int SHOWN_CALLS = 20;

    final Target target;
    final SiblingBaseline group;
    final ConcurrencyLimiter limiter;
    final OutlierDetector detector;
    final HealthScore health = new HealthScore();
    final DecayingCounter startedCalls = new DecayingCounter();

    /**
     * The instance's priority and routing attributes, as last passed to {@link Balancer#update}.
     */
    Candidate<?> candidate;

    /**
     * The round robin counter for a whole {@link PriorityLevel} (group of instances). A level may
     * be rebuilt for every call, so it cannot keep the counter itself. It uses this field in the
     * record of its first instance instead.
     */
    int roundRobinCounter;

    /**
     * The connection failure for which the instance is excluded from load balancing, or null if it
     * is not excluded.
     */
    volatile @Nullable Ejection ejection;

    /**
     * Whether a connection check has confirmed the ejection. Unconfirmed ejections are not logged
     * or displayed.
     */
    volatile boolean isEjectionConfirmed;

    /** When the instance has last answered a call; null if it never has. */
    @Nullable
    Long answeredNanos;

    /** When a call has last succeeded; null if none has. Any thread may read it. */
    volatile @Nullable Long succeededNanos;

    /**
     * Whether the instance has been removed from the {@link Balancer}'s list. Calls that finish
     * afterwards do not update this record.
     */
    boolean isGone;

    /** Why the instance is an outlier, or null if it is none. */
    private volatile @Nullable InstanceFault outlierFault;

    private long outlierSinceNanos;
    private int shownCalls;

    /**
     * This field and the next two have one bit for each recent call, with the latest call in the
     * lowest bit. They mark the calls that were unsuccessful, unserved (for example with status
     * 404) and slow, respectively.
     */
    private int failedBits;

    private int unservedBits;

    private int slowBits;

    TrackedInstance(Target target, Candidate<?> candidate, SiblingBaseline group, DoubleSupplier random) {
        this.target = target;
        this.candidate = candidate;
        this.group = group;
        this.limiter = new ConcurrencyLimiter(group);
        this.detector = new OutlierDetector(group);
        // Start at a random position, so that applications that start together do not all call the same instance first.
        roundRobinCounter = (int) (random.getAsDouble() * Short.MAX_VALUE);
    }

    void end(Call<?> call, Outcome outcome, long nowNanos) {
        long duration = Math.max(0, nowNanos - call.startNanos);
        boolean isSuccess = outcome == Outcome.SUCCESS;
        boolean isSlow = isSuccess ? group.isSlow(duration) : outcome.isUnanswered();
        if (!detector.isOutlier()) {
            outlierSinceNanos = nowNanos;
        }
        detector.add(isSuccess, isSlow, nowNanos);
        limiter.end(call, outcome, nowNanos);
        if (isSuccess) {
            succeededNanos = nowNanos;
            group.addSuccess(duration, nowNanos);
        }
        if (outcome != Outcome.ABANDONED) {
            group.faultsInARow = outcome.isFault() ? group.faultsInARow + 1 : 0;
            health.add(group.faultsInARow, nowNanos);
        }
        if (!outcome.isFault() && !outcome.isUnanswered()) {
            health.addAnswer(!isSuccess);
        }
        int mask = (1 << SHOWN_CALLS) - 1;
        failedBits = (failedBits << 1 | (isSuccess ? 0 : 1)) & mask;
        unservedBits = (unservedBits << 1 | (outcome.isUnserved() ? 1 : 0)) & mask;
        slowBits = (slowBits << 1 | (isSlow ? 1 : 0)) & mask;
        shownCalls = Math.min(shownCalls + 1, SHOWN_CALLS);
        // Update an outlier's reported fault only after a bad call, so that it does not change while the instance
        // recovers.
        if (!detector.isOutlier()) {
            outlierFault = null;
        } else if (outlierFault == null || !isSuccess || isSlow) {
            outlierFault = commonestFault();
        }
    }

    private InstanceFault commonestFault() {
        int slow = Integer.bitCount(slowBits);
        if (slow <= Integer.bitCount(failedBits & ~slowBits)) {
            return InstanceFault.FAILING_OUTLIER;
        }
        return 2 * Integer.bitCount(slowBits & failedBits) >= slow
                ? InstanceFault.TIMEOUT_OUTLIER
                : InstanceFault.SLOW_OUTLIER;
    }

    /**
     * Returns why the instance is avoided, or empty if it has no confirmed ejection and is not an outlier. Any thread
     * may call this.
     */
    Optional<InstanceFault> fault() {
        Ejection ejected = ejection;
        if (ejected != null && isEjectionConfirmed) {
            return Optional.of(
                    switch (ejected.failure()) {
                        case REFUSED -> InstanceFault.REFUSED;
                        case TIMED_OUT -> InstanceFault.TIMED_OUT;
                        case UNKNOWN_HOST -> InstanceFault.UNKNOWN_HOST;
                        case TLS -> InstanceFault.TLS;
                        case BROKEN -> InstanceFault.BROKEN;
                    });
        }
        return Optional.ofNullable(outlierFault);
    }

    boolean hasAnsweredSince(long nanos) {
        return answeredNanos != null && answeredNanos - nanos > 0;
    }

    /**
     * Returns a snapshot of this instance's recent call statistics.
     *
     * @param all the records of all instances of the service
     * @param allCalls the number of recent calls to all those instances
     */
    CallStatistics statistics(Collection<TrackedInstance> all, double allCalls, long nowNanos) {
        return new CallStatistics(
                allCalls > 0 ? Math.min(1, startedCalls.at(nowNanos) / allCalls) : 0,
                limiter.running(nowNanos),
                Duration.ofNanos(limiter.averageNanos()),
                shownCalls,
                Integer.bitCount(failedBits & ~unservedBits),
                outlier(all));
    }

    Optional<Outlier> outlier(Collection<TrackedInstance> all) {
        if (!detector.isOutlier()) {
            return Optional.empty();
        }
        List<TrackedInstance> siblings =
                all.stream().filter(it -> it != this && it.group == group).toList();
        boolean isSlow = commonestFault() != InstanceFault.FAILING_OUTLIER;
        return siblings.isEmpty()
                ? Optional.empty()
                : Optional.of(new Outlier(isSlow, outlierSinceNanos, compare(isSlow, siblings)));
    }

    /**
     * Explains why the instance is no longer an outlier. Either it now answers like the other
     * instances, or it still fails but no other instance does better.
     */
    String whyNoOutlier() {
        int failures = Integer.bitCount(failedBits & ~unservedBits);
        return failures > shownCalls / 2
                ? "%d of its last %d calls have still failed, but no other instance does better"
                        .formatted(failures, shownCalls)
                : "it answers like the others";
    }

    private String compare(boolean isSlow, List<TrackedInstance> siblings) {
        if (isSlow) {
            return "%d of its last %d calls took longer than %s or timed out; on the others, %d of %d"
                    .formatted(
                            Integer.bitCount(slowBits),
                            shownCalls,
                            text(group.slowNanos()),
                            siblings.stream()
                                    .mapToInt(it -> Integer.bitCount(it.slowBits))
                                    .sum(),
                            siblings.stream().mapToInt(it -> it.shownCalls).sum());
        }
        return "%d of its last %d calls got an error, a 4xx or a redirect; on the others, %d of %d"
                .formatted(
                        Integer.bitCount(failedBits),
                        shownCalls,
                        siblings.stream()
                                .mapToInt(it -> Integer.bitCount(it.failedBits))
                                .sum(),
                        siblings.stream().mapToInt(it -> it.shownCalls).sum());
    }

    private static String text(double nanos) {
        long millis = Math.max(1, Math.round(nanos / 1e6));
        return millis < 1000 ? millis + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1e3);
    }
}
