package io.gossipdiscovery.routing;

import io.gossipdiscovery.routing.Caller.Check;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the instances that are ejected (excluded from load balancing) because the caller cannot
 * connect to them, and schedules connection checks for them. Guarded by the lock of the {@link
 * Caller}.
 *
 * <p>A failed connection ejects an instance immediately. A check then confirms or lifts the
 * ejection, because the failure may have concerned another host, such as the target of a redirect.
 * Further checks detect when the instance is back, without risking a real call.
 */
final class EjectionTracker {
    /** The minimum time between two checks of an instance, unless a call to it fails. */
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * While this many connection checks are running, the periodic rechecks of unreachable instances
     * wait. The first check after a failed call starts regardless of this limit.
     */
    private static final int MAX_RUNNING_CHECKS = 4;

    private final long maxNanos;

    /**
     * The ejected instances, oldest ejection first, which is also the order in which they expire.
     */
    private final Set<InstanceRecord> ejected = new LinkedHashSet<>();

    private final List<Check> firstChecks = new ArrayList<>();

    /** The ejected instances in the order in which their next checks are due. */
    private final Queue<InstanceRecord> waiting = new ArrayDeque<>();

    private int runningChecks;
    private long version;

    /**
     * Creates a tracker that excludes an unreachable instance for at most {@code maxNanos}. Zero
     * disables ejection.
     */
    EjectionTracker(long maxNanos) {
        this.maxNanos = maxNanos;
    }

    /**
     * Readmits the instances whose ejection has expired, and returns a counter that increases
     * whenever the set of ejected instances changes.
     */
    long version(long nowNanos) {
        while (!ejected.isEmpty()) {
            InstanceRecord first = ejected.iterator().next();
            if (first.ejection != null && nowNanos - first.ejection.sinceNanos() < maxNanos) {
                break;
            }
            end(first, nowNanos);
        }
        return version;
    }

    void callFailed(Call<?> call, ConnectionFailure failure, long nowNanos) {
        InstanceRecord record = call.record;
        // If the instance has answered another call since this one started, it is reachable, and
        // the failure may be due to overload in this application. Keep using the instance, unless
        // it actually refused the connection.
        if (failure != ConnectionFailure.REFUSED && record.hasAnsweredSince(call.startNanos)) {
            return;
        }
        if (maxNanos > 0) {
            eject(record, failure, nowNanos);
            check(record, failure, nowNanos);
        }
    }

    void callAnswered(Call<?> call, long nowNanos) {
        InstanceRecord record = call.record;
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

    /**
     * Requests a connection check of an instance that has not failed, unless it was checked
     * recently.
     */
    void checkIfDue(InstanceRecord record, ConnectionFailure expected, long nowNanos) {
        if (maxNanos > 0 && isDue(record, nowNanos)) {
            check(record, expected, nowNanos);
        }
    }

    private void check(InstanceRecord record, ConnectionFailure seen, long nowNanos) {
        if (!record.hasCheck) {
            record.hasCheck = true;
            firstChecks.add(new Check(record, seen, nowNanos));
        }
    }

    private static boolean isDue(InstanceRecord record, long nowNanos) {
        return record.checkedNanos == null
                || nowNanos - record.checkedNanos >= CHECK_INTERVAL_NANOS;
    }

    List<Check> startChecks(long nowNanos) {
        if (firstChecks.isEmpty() && waiting.isEmpty()) {
            return List.of();
        }
        List<Check> due = new ArrayList<>(firstChecks);
        firstChecks.clear();
        while (!waiting.isEmpty()
                && runningChecks + due.size() < MAX_RUNNING_CHECKS
                && isDue(waiting.element(), nowNanos)) {
            InstanceRecord record = waiting.remove();
            if (record.ejection != null && !record.hasCheck) {
                record.hasCheck = true;
                due.add(new Check(record, record.ejection.failure(), nowNanos));
            }
        }
        runningChecks += due.size();
        return due;
    }

    /**
     * Records the result of a connection check of an ejected instance. Returns true if this is the
     * first check to confirm that the caller cannot connect to the instance.
     */
    boolean checked(Check check, @Nullable ConnectionFailure failure, long nowNanos) {
        InstanceRecord record = check.record;
        runningChecks--;
        record.hasCheck = false;
        record.checkedNanos = nowNanos;
        waiting.remove(record);
        if (failure == null || record.isGone) {
            end(record, nowNanos);
            return false;
        }
        if (failure != ConnectionFailure.REFUSED && record.hasAnsweredSince(check.startNanos)) {
            endAllButRefused(nowNanos);
            return false;
        }
        boolean isNew = !record.isEjectionConfirmed;
        eject(record, failure, nowNanos);
        record.isEjectionConfirmed = true;
        waiting.add(record);
        return isNew;
    }

    private void eject(InstanceRecord record, ConnectionFailure failure, long nowNanos) {
        if (record.ejection != null) {
            record.ejection = record.ejection.failedAgain(failure, nowNanos);
        } else {
            record.ejection = new Ejection(failure, 1, nowNanos, nowNanos);
            ejected.add(record);
            version++;
        }
    }

    void end(InstanceRecord record, long nowNanos) {
        if (ejected.remove(record)) {
            if (record.isEjectionConfirmed) {
                record.health.restart(nowNanos);
            }
            record.ejection = null;
            record.isEjectionConfirmed = false;
            version++;
        }
    }

    /**
     * Readmits all ejected instances except those that refused a connection. Called when an
     * instance that was ejected for another reason, such as a timeout, answers a call after all.
     * The fault was then probably local, such as a DNS failure, so similar ejections are probably
     * wrong too.
     */
    private void endAllButRefused(long nowNanos) {
        for (InstanceRecord record : List.copyOf(ejected)) {
            if (record.ejection != null && record.ejection.failure() != ConnectionFailure.REFUSED) {
                end(record, nowNanos);
            }
        }
    }
}
