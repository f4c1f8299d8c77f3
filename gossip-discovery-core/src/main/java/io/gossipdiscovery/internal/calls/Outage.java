package io.gossipdiscovery.internal.calls;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a whole service is down for this application. It counts the calls since the service's last answer
 * that have got no response or have become late. An outage needs many such calls, because a single waiting call may be
 * a long export instead of a hang. Not thread-safe.
 */
final class Outage {
    /** An outage needs this many unanswered calls. */
    private static final int UNANSWERED_CALLS = 10;

    /** This many calls suffice if they have ended in a failed connection or a timeout, or have found no instance. */
    private static final int FAILED_CALLS = 3;

    /** An outage ends after this time without such a call, unless a thread still waits. */
    private static final long IDLE_NANOS = MINUTES.toNanos(2);

    /** A 503 after this time is an answer, because Spring ends a long poll with that status after 30 seconds. */
    private static final long LONG_POLL_NANOS = SECONDS.toNanos(25);

    /**
     * The late calls for which a thread still waits. An application whose threads are all blocked makes no further
     * calls, so these keep the outage going.
     */
    private final Set<Call<?>> blocking = Collections.newSetFromMap(new WeakHashMap<>());

    /**
     * Whether the service has ever had an instance or answered. If not, a gateway may have got its name from a request.
     */
    private boolean wasListed;

    private boolean isHealthy;
    private @Nullable Long answeredNanos;
    private int unanswered;
    private int failed;
    private long firstNanos;
    private long lastNanos;
    private DownService.Cause cause = DownService.Cause.NO_ANSWER;

    void becameLate(Call<?> call) {
        cause = DownService.Cause.NO_ANSWER;
        count(call.startNanos, call.startNanos + (long) call.record.tracked.lateNanos(), 1);
        if (call.isBlocking) {
            blocking.add(call);
        }
    }

    void ended(Call<?> call, Outcome reported, Outcome outcome, @Nullable ConnectionFailure failure, long nowNanos) {
        boolean isLongPoll = outcome == Outcome.UNAVAILABLE && nowNanos - call.startNanos >= LONG_POLL_NANOS;
        if (failure == null && !outcome.isUnanswered() && (isLongPoll || !outcome.mayBeOfProxy())) {
            answeredNanos = nowNanos;
            cause = DownService.Cause.NO_ANSWER;
            clear();
        } else if (outcome != Outcome.ABANDONED) {
            cause = DownService.Cause.of(failure);
            count(call.startNanos, nowNanos, call.timed.isLate() ? 0 : 1);
            boolean isUnconnected = failure != null && failure != ConnectionFailure.BROKEN;
            failed += isUnconnected || reported == Outcome.TIMEOUT ? 1 : 0;
        }
        if (call.timed.isLate()) {
            blocking.remove(call);
        }
    }

    void foundNoInstance(long nowNanos) {
        cause = DownService.Cause.NO_INSTANCE;
        count(nowNanos, nowNanos, 1);
        failed++;
    }

    boolean hasAnsweredSince(long nanos) {
        return answeredNanos != null && answeredNanos - nanos >= 0;
    }

    /**
     * Returns the current outage, however short it is. Its length is measured up to the latest counted call instead of
     * up to now. Otherwise, a few failed calls would grow into a long outage while a quiet application makes no further
     * ones.
     */
    Optional<DownService> of(String service, List<CatalogEntry> listed, long nowNanos) {
        boolean wasHealthy = isHealthy;
        isHealthy = listed.stream().anyMatch(CatalogEntry::isUp);
        wasListed |= !listed.isEmpty() || answeredNanos != null;
        if (isHealthy && cause == DownService.Cause.NO_INSTANCE) {
            // The service has come back, or else the application's own filters and checks reject all its instances.
            cause = DownService.Cause.NO_ANSWER;
            if (!wasHealthy) {
                clear();
            }
        }
        if (blocking.size() >= UNANSWERED_CALLS) {
            // If only some requests hang, the threads are taken one by one, and most of them before the last answer.
            count(
                    answeredNanos == null ? firstNanos : answeredNanos,
                    nowNanos,
                    UNANSWERED_CALLS - Math.min(unanswered, UNANSWERED_CALLS));
        }
        lastNanos = blocking.isEmpty() ? lastNanos : nowNanos;
        boolean isEnough =
                unanswered >= UNANSWERED_CALLS || failed >= FAILED_CALLS || cause == DownService.Cause.NO_INSTANCE;
        return isEnough && wasListed && nowNanos - lastNanos < IDLE_NANOS
                ? Optional.of(new DownService(service, cause, Duration.ofNanos(lastNanos - firstNanos)))
                : Optional.empty();
    }

    private void count(long fromNanos, long toNanos, int calls) {
        if (unanswered + failed == 0 || (fromNanos - lastNanos >= IDLE_NANOS && blocking.isEmpty())) {
            clear();
            firstNanos = answeredNanos != null && answeredNanos - fromNanos > 0 ? answeredNanos : fromNanos;
            lastNanos = firstNanos;
        }
        lastNanos = toNanos - lastNanos > 0 ? toNanos : lastNanos;
        unanswered += calls;
    }

    private void clear() {
        unanswered = 0;
        failed = 0;
    }
}
