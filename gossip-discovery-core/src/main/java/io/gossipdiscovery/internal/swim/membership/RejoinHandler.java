package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.shared.diagnostics.FailureEvidence;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Handles the return of this node after it was out of touch with the cluster. Such a node cannot
 * know what it has missed, because the nodes that could tell it may have ended meanwhile. It
 * therefore reports {@link EventsLost}, and does not refute a suspicion or its death before it has
 * synchronized its view with a peer. Until then, callers do not prefer it.
 *
 * <p>A node was out of touch if it was declared dead, was isolated, was paused for long enough to
 * be declared dead, or got no replies from at least half of the cluster.
 */
public final class RejoinHandler {
    /**
     * Minimum time between two notifications about lost events. Further ones within this time are
     * merged into a single later notification.
     */
    private static final long REPORT_INTERVAL_NANOS = 1_000_000_000L;

    /**
     * A refutation waits for the sync for at most {@code suspicion.minimum} divided by this number,
     * so that a lost reply cannot get this node declared dead.
     */
    private static final int WAIT_DIVISOR = 4;

    private final SwimContext context;
    private final MemberList members;

    /** The members that are suspect or dead only because they do not reply. */
    private final Set<Address> silent = new LinkedHashSet<>();

    /**
     * Whether this node removed an unresponsive member from its list while it was on the minority
     * side of a partition.
     */
    private boolean hasForgottenMajority;

    /**
     * Limits how long this node waits for a sync after it was out of contact. The timer is set only
     * during that wait.
     */
    private final Timer catchUpTimeout = new Timer();

    private @Nullable Runnable refutation;
    private boolean isSyncRequested;
    private final Timer nextReport = new Timer();
    private long reportedNanos = Timers.NEVER;

    RejoinHandler(SwimContext context, MemberList members) {
        this.context = context;
        this.members = members;
    }

    /** Records that this node was out of touch until now. */
    public void ended() {
        if (!members.self().isLive()) {
            return;
        }
        long waitNanos = reportedNanos + REPORT_INTERVAL_NANOS - context.now();
        if (waitNanos <= 0) {
            report();
        } else {
            context.timers().set(nextReport, waitNanos, this::report);
        }
        if (!catchUpTimeout.isSet()) {
            context.timers().set(catchUpTimeout, minimumNanos() / WAIT_DIVISOR, this::caughtUp);
        }
    }

    /** Records that the process did not run, or that its machine slept. */
    public void paused(long pauseNanos) {
        if (pauseNanos >= minimumNanos()) {
            ended();
        }
        if (refutation != null) {
            // Stop waiting for the sync. A process that is starved of CPU could otherwise be
            // declared dead before it sends its refutation.
            caughtUp();
        }
    }

    /** Runs a refutation now, or as soon as this node has caught up. */
    void refuteWhenCaughtUp(Runnable refute) {
        if (catchUpTimeout.isSet()) {
            refutation = refute;
        } else {
            refute.run();
        }
    }

    /**
     * Returns whether the caller must start a sync because a refutation is waiting for one. The
     * result is true only once per refutation.
     */
    public boolean takeSyncRequest() {
        boolean isNew = refutation != null && !isSyncRequested;
        isSyncRequested |= isNew;
        return isNew;
    }

    /** Records that a peer has answered a sync request, or has confirmed this node's view. */
    public void viewConfirmed() {
        if (isSyncRequested) {
            caughtUp();
        }
    }

    /**
     * Notices when a part of the cluster that this node could not reach comes back or has ended.
     */
    public void memberChanged(MemberChange change) {
        Member after = change.after();
        Address address = change.member().address();
        if (change.member() == members.self()) {
            return;
        }
        if (after == null) {
            hasForgottenMajority |= isInMinority(change.member());
            silent.remove(address);
        } else if (isSilent(change.member())) {
            silent.add(address);
        } else {
            boolean hasArrived = change.isArrivalOrDeparture() && after.status().isLive();
            boolean hasEnded = !after.status().isLive() && silent.contains(address);
            if ((hasArrived || hasEnded)
                    && (hasForgottenMajority || isInMinority(change.member()))) {
                hasForgottenMajority = false;
                ended();
            }
            if (after.status() != MemberStatus.SUSPECT) {
                silent.remove(address);
            }
        }
    }

    /**
     * Returns whether the silent members are at least as many as the replying ones, this node
     * included.
     *
     * @param changed the member that has just changed, which is not counted as replying
     */
    private boolean isInMinority(MemberState changed) {
        if (silent.isEmpty() || 2 * silent.size() + 1 < members.clusterSize()) {
            // Do this cheap test first, so that a healthy cluster never has to iterate over its
            // members.
            return false;
        }
        return silent.size()
                > members.live().stream()
                        .filter(it -> it != changed && !silent.contains(it.address()))
                        .count();
    }

    private static boolean isSilent(MemberState member) {
        Suspicion suspicion = member.suspicion;
        Rumor.Dead death = member.death;
        return suspicion != null
                ? suspicion.evidence() == FailureEvidence.NO_REPLY
                : death != null && death.evidence() == FailureEvidence.NO_REPLY;
    }

    private void caughtUp() {
        Runnable waiting = refutation;
        catchUpTimeout.cancel();
        refutation = null;
        isSyncRequested = false;
        if (waiting != null) {
            waiting.run();
        }
    }

    private void report() {
        nextReport.cancel();
        reportedNanos = context.now();
        EventsLost lost = new EventsLost(members.self().id(), 0, 0);
        context.listeners().notify(l -> l.eventsLost(lost));
    }

    private long minimumNanos() {
        return context.config().suspicion().minimum().toNanos();
    }
}
