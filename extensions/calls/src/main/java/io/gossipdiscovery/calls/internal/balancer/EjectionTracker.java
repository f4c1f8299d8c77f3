package io.gossipdiscovery.calls.internal.balancer;

import io.gossipdiscovery.internal.report.calls.ConnectionFailure;
import io.gossipdiscovery.internal.report.calls.Ejection;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the instances that are ejected (excluded from load balancing) because the caller cannot
 * connect to them, and says which connections should be checked. Not thread-safe.
 *
 * <p>A failed connection ejects an instance immediately. A check then confirms or lifts the
 * ejection, because the failure may have concerned another host, such as the target of a redirect.
 * Further checks detect when the instance is back, without risking a real call.
 */
final class EjectionTracker {
    /**
     * The number of other instances with the same API version that are also checked when an instance turns out
     * to be unreachable.
     */
    private static final int CHECKED_SIBLINGS = 2;

    private final long maxNanos;
    private final Runnable onChange;

    /**
     * The ejected instances, oldest ejection first, which is also the order in which they expire.
     */
    private final Set<TrackedInstance> ejected = new LinkedHashSet<>();

    private final Map<TrackedInstance, CheckRequest> wanted = new LinkedHashMap<>();

    /** A copy of {@link #wanted} for readers without the lock. */
    private volatile List<CheckRequest> wantedChecks = List.of();

    /**
     * Creates a tracker that excludes an unreachable instance for at most {@code maxNanos}. Zero
     * disables ejection.
     *
     * @param onChange runs whenever the set of ejected instances changes
     */
    EjectionTracker(long maxNanos, Runnable onChange) {
        this.maxNanos = maxNanos;
        this.onChange = onChange;
    }

    /** Readmits the instances whose ejection has expired. */
    void expire(long nowNanos) {
        while (!ejected.isEmpty()) {
            TrackedInstance first = ejected.iterator().next();
            if (first.ejection != null && nowNanos - first.ejection.sinceNanos() < maxNanos) {
                break;
            }
            end(first, nowNanos);
        }
    }

    void callFailed(Call<?> call, ConnectionFailure failure, long nowNanos) {
        TrackedInstance record = call.record;
        // If the instance has answered another call since this one started, it is reachable, and
        // the failure may be due to overload in this application. Keep using the instance, unless
        // it actually refused the connection.
        if (failure != ConnectionFailure.REFUSED && record.hasAnsweredSince(call.startNanos)) {
            return;
        }
        if (maxNanos > 0) {
            eject(record, failure, nowNanos);
            setWanted(record, new CheckRequest(record, failure, !record.isEjectionConfirmed));
        }
    }

    void callAnswered(Call<?> call, long nowNanos) {
        TrackedInstance record = call.record;
        record.answeredNanos = nowNanos;
        Ejection ejection = record.ejection;
        // A response readmits an ejected instance only if the call started after the ejection. An
        // older call proves nothing, because a stopping server still finishes accepted calls.
        if (ejection != null && call.startNanos - ejection.sinceNanos() >= 0) {
            end(record, nowNanos);
            if (ejection.failure() != ConnectionFailure.REFUSED) {
                endAllButRefused(nowNanos);
            }
        }
    }

    /** Asks for one connection check of an instance that has not failed. */
    void want(TrackedInstance record, ConnectionFailure expected) {
        if (maxNanos > 0 && !wanted.containsKey(record)) {
            setWanted(record, new CheckRequest(record, expected, false));
        }
    }

    /**
     * Asks for checks of a few siblings of an unreachable instance, so that the outage of a whole zone is found by
     * checks rather than by failing calls.
     */
    void requestSiblingChecks(CheckRequest failed, Collection<TrackedInstance> all) {
        all.stream()
                .filter(it -> it.group == failed.record().group && !wanted.containsKey(it))
                .limit(CHECKED_SIBLINGS)
                .forEach(it -> want(it, failed.seen()));
    }

    List<CheckRequest> wantedChecks() {
        return wantedChecks;
    }

    private void setWanted(TrackedInstance record, @Nullable CheckRequest check) {
        if (check != null || wanted.containsKey(record)) {
            wanted.compute(record, (key, old) -> check);
            wantedChecks = List.copyOf(wanted.values());
        }
    }

    /**
     * Records the result of a connection check, which can eject an instance, or confirm or lift its ejection. Returns
     * true if this is the first check to confirm that the caller cannot connect to the instance.
     */
    boolean checked(CheckRequest check, @Nullable ConnectionFailure failure, long startNanos, long nowNanos) {
        TrackedInstance record = check.record();
        if (failure == null || record.isGone) {
            end(record, nowNanos);
            return false;
        }
        if (failure != ConnectionFailure.REFUSED && record.hasAnsweredSince(startNanos)) {
            setWanted(record, record.ejection == null ? null : new CheckRequest(record, failure, false));
            endAllButRefused(nowNanos);
            return false;
        }
        boolean isNew = !record.isEjectionConfirmed;
        eject(record, failure, nowNanos);
        record.isEjectionConfirmed = true;
        setWanted(record, new CheckRequest(record, failure, false));
        return isNew;
    }

    private void eject(TrackedInstance record, ConnectionFailure failure, long nowNanos) {
        if (record.ejection != null) {
            record.ejection =
                    new Ejection(failure, record.ejection.failures() + 1, record.ejection.sinceNanos(), nowNanos);
        } else {
            record.ejection = new Ejection(failure, 1, nowNanos, nowNanos);
            ejected.add(record);
            onChange.run();
        }
    }

    void end(TrackedInstance record, long nowNanos) {
        setWanted(record, null);
        if (ejected.remove(record)) {
            if (record.isEjectionConfirmed) {
                record.health.restart(nowNanos);
            }
            record.ejection = null;
            record.isEjectionConfirmed = false;
            onChange.run();
        }
    }

    /**
     * Readmits all ejected instances except those that refused a connection. Called when an
     * instance that was ejected for another reason, such as a timeout, answers a call after all.
     * The fault was then probably local, such as a DNS failure, so similar ejections are probably
     * wrong too.
     */
    private void endAllButRefused(long nowNanos) {
        for (TrackedInstance record : List.copyOf(ejected)) {
            if (record.ejection != null && record.ejection.failure() != ConnectionFailure.REFUSED) {
                end(record, nowNanos);
            }
        }
    }
}
