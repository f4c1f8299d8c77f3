package io.gossipdiscovery.internal.balancer;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossipdiscovery.catalog.CatalogEntry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The calls to a service since any of its instances last served one. A call counts once it has failed, or has waited
 * longer than the service usually needs. Guarded by the balancer.
 *
 * <p>A caller whose threads all wait makes no further calls, so one blocking call can count too. A reactive client
 * does not report a cancellation, so its waiting call counts only together with further calls.
 */
final class ServiceSilence {
    /** A silence ends after this time without a call that counts, because the application no longer calls the service. */
    private static final long IDLE_NANOS = MINUTES.toNanos(2);

    /** A single call counts only after this time, because it may be an export. */
    private static final long BLOCKING_NANOS = SECONDS.toNanos(50);

    /** How long the duration of the longest answered call is remembered. */
    private static final long LONGEST_NANOS = HOURS.toNanos(1);

    /** Whether an instance has ever been listed, or has answered. A gateway may take any other name from a request. */
    private boolean wasListed;

    private boolean isHealthy;

    @Nullable
    Long servedNanos;

    private @Nullable Long sinceNanos;
    private long lastNanos;
    private DownService.Cause cause = DownService.Cause.NO_ANSWER;

    /** The oldest call that does not count yet. */
    private @Nullable Call<?> next;

    /** The oldest call that certainly still waits. It stands for the calls that a blocked application cannot make. */
    private @Nullable Call<?> blocking;

    /** How long a call may wait. It is unknown before the first success, and outlasts the instances. */
    private double overdueNanos = Double.POSITIVE_INFINITY;

    private long longestNanos;
    private long longestAtNanos;

    void started(Call<?> call) {
        countOverdue(call.startNanos);
        next = next == null ? call : next;
    }

    void blocks(Call<?> call) {
        blocking = blocking == null && !call.hasEnded ? call : blocking;
    }

    void ended(Call<?> call, Outcome outcome, @Nullable ConnectionFailure failure, long nowNanos) {
        long duration = nowNanos - call.startNanos;
        next = next == call ? null : next;
        blocking = blocking == call ? null : blocking;
        if (failure == null && !outcome.isUnanswered() && outcome != Outcome.UNAVAILABLE) {
            servedNanos = nowNanos;
            overdueNanos = call.record.group.usualNanos() > 0 ? call.record.group.hangingNanos() : overdueNanos;
            sinceNanos = null;
            next = null;
            blocking = null;
            if (duration > longestNanos || nowNanos - longestAtNanos > LONGEST_NANOS) {
                longestNanos = duration;
                longestAtNanos = nowNanos;
            }
        } else if (outcome != Outcome.ABANDONED || isOverdue(call, nowNanos)) {
            cause = DownService.Cause.of(failure);
            count(call.startNanos, nowNanos);
        }
    }

    void foundNoInstance(long nowNanos) {
        cause = DownService.Cause.NO_INSTANCE;
        count(nowNanos, nowNanos);
    }

    /** Returns the silence if it lasts, however short it is. */
    Optional<DownService> of(String service, List<CatalogEntry> listed, long nowNanos) {
        boolean wasHealthy = isHealthy;
        isHealthy = listed.stream().anyMatch(CatalogEntry::isUp);
        wasListed |= !listed.isEmpty() || servedNanos != null;
        if (isHealthy && cause == DownService.Cause.NO_INSTANCE) {
            // The service has come back, or else the application's own filters and checks reject all its instances.
            sinceNanos = wasHealthy ? sinceNanos : null;
            cause = DownService.Cause.NO_ANSWER;
        }
        countOverdue(nowNanos);
        return sinceNanos != null && wasListed && nowNanos - lastNanos < IDLE_NANOS
                ? Optional.of(new DownService(service, cause, Duration.ofNanos(lastNanos - sinceNanos)))
                : Optional.empty();
    }

    private void countOverdue(long nowNanos) {
        if (next != null && isOverdue(next, nowNanos)) {
            cause = DownService.Cause.NO_ANSWER;
            count(next.startNanos, next.startNanos);
            next = null;
        }
        if (blocking != null
                && isOverdue(blocking, nowNanos)
                && nowNanos - blocking.startNanos > Math.max(BLOCKING_NANOS, 2 * longestNanos)) {
            count(blocking.startNanos, nowNanos);
        }
    }

    private boolean isOverdue(Call<?> call, long nowNanos) {
        return nowNanos - call.startNanos > overdueNanos;
    }

    private void count(long fromNanos, long toNanos) {
        if (sinceNanos == null || fromNanos - lastNanos >= IDLE_NANOS) {
            sinceNanos = servedNanos != null && servedNanos - fromNanos > 0 ? servedNanos : (Long) fromNanos;
            lastNanos = toNanos;
        } else if (toNanos - lastNanos > 0) {
            lastNanos = toNanos;
        }
    }
}
