package io.gossipdiscovery.internal.balancer;

import io.gossipdiscovery.internal.balancer.Caller.Check;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the instances that are ejected (excluded from load balancing) because the caller cannot
 * connect to them, and says which connections should be checked. Guarded by the lock of the {@link
 * Caller}.
 *
 * <p>A failed connection ejects an instance immediately. A check then confirms or lifts the
 * ejection, because the failure may have concerned another host, such as the target of a redirect.
 * Further checks detect when the instance is back, without risking a real call.
 */
final class EjectionTracker {
    private final long maxNanos;

    /**
     * The ejected instances, oldest ejection first, which is also the order in which they expire.
     */
    private final Set<InstanceRecord> ejected = new LinkedHashSet<>();

    private final Map<InstanceRecord, Check> wanted = new LinkedHashMap<>();

    /** A copy of {@link #wanted} for readers without the lock. */
    private volatile List<Check> wantedChecks = List.of();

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
            setWanted(record, new Check(record, failure, !record.isEjectionConfirmed));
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

    /** Asks for one connection check of an instance that has not failed. */
    void want(InstanceRecord record, ConnectionFailure expected) {
        if (maxNanos > 0 && !isWanted(record)) {
            setWanted(record, new Check(record, expected, false));
        }
    }

    boolean isWanted(InstanceRecord record) {
        return wanted.containsKey(record);
    }

    List<Check> wantedChecks() {
        return wantedChecks;
    }

    private void setWanted(InstanceRecord record, @Nullable Check check) {
        if (check != null || isWanted(record)) {
            wanted.compute(record, (key, old) -> check);
            wantedChecks = List.copyOf(wanted.values());
        }
    }

    /**
     * Records the result of a connection check of an ejected instance. Returns true if this is the
     * first check to confirm that the caller cannot connect to the instance.
     */
    boolean checked(
            Check check, @Nullable ConnectionFailure failure, long startNanos, long nowNanos) {
        InstanceRecord record = check.record;
        if (failure == null || record.isGone) {
            end(record, nowNanos);
            return false;
        }
        if (failure != ConnectionFailure.REFUSED && record.hasAnsweredSince(startNanos)) {
            setWanted(record, record.ejection == null ? null : new Check(record, failure, false));
            endAllButRefused(nowNanos);
            return false;
        }
        boolean isNew = !record.isEjectionConfirmed;
        eject(record, failure, nowNanos);
        record.isEjectionConfirmed = true;
        setWanted(record, new Check(record, failure, false));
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
        setWanted(record, null);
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
