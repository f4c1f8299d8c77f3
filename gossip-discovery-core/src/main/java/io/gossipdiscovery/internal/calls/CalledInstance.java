package io.gossipdiscovery.internal.calls;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Ejection;
import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.internal.balancer.TrackedInstance;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an application reports about one instance that it calls. The verdict is the balancer's, and this class only
 * decides when it is certain enough and has lasted long enough. Nothing here affects a pick. Not thread-safe.
 */
final class CalledInstance {
    /** An instance or a service is reported when it has answered nothing for this time. */
    static final long SILENCE_NANOS = SECONDS.toNanos(30);

    /** An outlier must have been suspect for this time, because one pause makes all waiting calls late at once. */
    private static final long OUTLIER_NANOS = SECONDS.toNanos(10);

    /**
     * A report needs this much {@linkplain TrackedInstance#evidence evidence}. Chance gives it about once in 160,000
     * tries.
     */
    private static final double REPORTED_EVIDENCE = 12;

    /** After this many failed connections, a silent instance is reported without any further evidence. */
    private static final int REPORTED_CONNECTIONS = 3;

    /**
     * An ejection is shown from this many failed connections on. A single one may have concerned another host, such as
     * the target of a redirect, or a process that gossip is about to remove.
     */
    private static final int CONFIRMING_CONNECTIONS = 2;

    /** An instance is reported as unresponsive until it has had no turn for this time. */
    private static final long IDLE_NANOS = MINUTES.toNanos(2);

    /** An instance that has had no turn for this time is forgotten. */
    private static final long FORGOTTEN_NANOS = MINUTES.toNanos(5);

    final Target target;
    final Object group;
    final TrackedInstance tracked;
    final ServedCalls served = new ServedCalls();
    final RecentCalls recent = new RecentCalls();
    final DecayingCounter startedCalls = new DecayingCounter();

    long lastCallNanos;

    /** When the instance last had a turn or a call. A suspect has turns, but few calls. */
    long lastTurnNanos;

    boolean wasCalled;

    /** The instance's entry in the catalog while a ping to its node awaits a reply, and otherwise null. */
    @Nullable
    CatalogEntry probed;

    /** Its entry as last read from the catalog. An instance of another registry has none, and is forgotten when it is idle. */
    @Nullable
    CatalogEntry listed;

    /** When the instance became an outlier, or null if it is none. */
    @Nullable
    Long outlierNanos;

    /** Since when the catalog has listed the instance as up, as far as this record goes back. */
    private long upNanos;

    /** When the first call since the last answer began, or null if there is none. */
    private @Nullable Long silentNanos;

    /** When a call last began while the instance was not in doubt. */
    private long unsuspectedNanos;

    CalledInstance(Target target, Object group, TrackedInstance tracked, long nowNanos) {
        this.target = target;
        this.group = group;
        this.tracked = tracked;
        lastCallNanos = nowNanos;
        lastTurnNanos = nowNanos;
        upNanos = nowNanos;
        unsuspectedNanos = nowNanos;
    }

    void started(long nowNanos) {
        lastCallNanos = nowNanos;
        wasCalled = true;
        silentNanos = silentNanos == null ? (Long) nowNanos : silentNanos;
        unsuspectedNanos = tracked.isInDoubt() ? unsuspectedNanos : nowNanos;
        served.start(nowNanos);
        startedCalls.increment(nowNanos);
    }

    /**
     * Records the end of a call that the balancer has already judged.
     *
     * @param isCompared whether the instance gets the same requests as its siblings, so that it can be an outlier
     */
    void ended(
            Call<?> call,
            Outcome outcome,
            @Nullable ConnectionFailure failure,
            boolean judgesStatuses,
            boolean isCompared,
            long nowNanos) {
        boolean isLate = call.timed.isLate();
        if (outcome == Outcome.ABANDONED && !isLate) {
            if (tracked.running() == 0) {
                served.noCallWaits();
            }
            return;
        }
        boolean isAnswer = failure == null && !outcome.isUnanswered();
        boolean isSuccess = outcome == Outcome.SUCCESS;
        boolean isBad = isLate || !isAnswer || (judgesStatuses && !isSuccess);
        if (isAnswer && tracked.ejection() == null) {
            // A long silence has been reported as such, and must not make the instance an outlier once it is back.
            unsuspectedNanos = isSilent(nowNanos) && !isBad ? nowNanos : unsuspectedNanos;
            silentNanos = null;
        }
        if (isAnswer && tracked.ejection() == null && !outcome.mayBeOfProxy()) {
            served.served(isSuccess, nowNanos);
            probed = null;
        } else if (!isAnswer || outcome.mayBeOfProxy()) {
            served.failed();
        }
        if (tracked.ejection() != null) {
            return;
        }
        // If statuses are not judged, an error on time counts as a success, so that no report gives it as the reason.
        recent.add(isSuccess || !isBad, outcome.isDeclined(), isLate || outcome.isUnanswered());
        boolean answers = silentNanos == null || silentNanos - unsuspectedNanos > 0;
        if (outlierNanos != null) {
            outlierNanos = outlierSince().orElse(null);
        } else if (isCompared && isBad && answers && isProven(nowNanos)) {
            outlierNanos = nowNanos;
        }
    }

    private boolean isProven(long nowNanos) {
        return tracked.evidence() >= REPORTED_EVIDENCE && nowNanos - unsuspectedNanos >= OUTLIER_NANOS;
    }

    private boolean isSilent(long nowNanos) {
        return silentNanos != null && nowNanos - silentNanos >= SILENCE_NANOS;
    }

    boolean isIdle(long nowNanos) {
        return nowNanos - lastTurnNanos >= FORGOTTEN_NANOS && tracked.running() == 0;
    }

    Optional<Ejection> confirmedEjection() {
        return Optional.ofNullable(tracked.ejection()).filter(it -> it.failures() >= CONFIRMING_CONNECTIONS);
    }

    /** Returns since when the instance has been an outlier. It no longer is one if its siblings have gone, or fail too. */
    Optional<Long> outlierSince() {
        return Optional.ofNullable(outlierNanos).filter(any -> tracked.evidence() >= REPORTED_EVIDENCE / 2);
    }

    /** Returns why the instance is avoided, if it is ejected or an outlier. */
    Optional<InstanceFault> fault() {
        return confirmedEjection()
                .map(it -> InstanceFault.valueOf(it.failure().name()))
                .or(() -> outlierSince().map(any -> recent.commonestFault()));
    }

    /** Stores the instance's entry in the catalog. Returns a report if the instance is up, but has long been silent. */
    Optional<Unresponsive> review(@Nullable CatalogEntry entry, long nowNanos) {
        listed = entry;
        if (entry == null || entry.state() != InstanceState.UP) {
            // The silence of an instance that is not up is expected. A successor at its address is not to blame for it.
            upNanos = nowNanos;
            return Optional.empty();
        }
        if (!isSilent(nowNanos)
                || lastCallNanos - upNanos < SILENCE_NANOS / 2
                || nowNanos - lastTurnNanos >= IDLE_NANOS) {
            return Optional.empty();
        }
        Ejection ejection = tracked.ejection();
        if (ejection != null && ejection.failures() >= REPORTED_CONNECTIONS) {
            boolean isHandshake = ejection.failure() == ConnectionFailure.TLS;
            return Optional.of(new Unresponsive(
                    entry, isHandshake ? Unresponsive.Failure.HANDSHAKE : Unresponsive.Failure.CONNECTION));
        }
        return Optional.of(new Unresponsive(entry, Unresponsive.Failure.TIMEOUT))
                .filter(any -> isProven(nowNanos));
    }
}
