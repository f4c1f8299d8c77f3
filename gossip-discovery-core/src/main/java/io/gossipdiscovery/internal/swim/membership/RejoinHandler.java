package io.gossipdiscovery.internal.swim.membership;

import static io.gossipdiscovery.internal.config.Setting.SUSPICION_MINIMUM;

import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.messaging.EventsLost;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles the return of this node after it has lost contact with the cluster. The node cannot know
 * what it has missed, so it reports {@link EventsLost}. It also synchronizes its member list with a
 * peer before it announces that it is alive. Until that announcement, callers prefer the instances
 * of other nodes.
 *
 * <p>A node has lost contact if it was declared dead, was isolated, was paused for long enough to
 * be declared dead, or got no replies from at least half of the cluster.
 */
public final class RejoinHandler {
    /**
     * Minimum time between two notifications about lost events. Further ones within this time are
     * merged into a single later notification.
     */
    private static final long REPORT_INTERVAL_NANOS = 1_000_000_000L;

    /**
     * The timeout for the member list sync after a loss of contact is {@code suspicion.minimum}
     * divided by this number. This node waits for that sync before it announces that it is alive.
     * Without a timeout, a lost reply would keep it waiting until it is declared dead.
     */
    private static final int WAIT_DIVISOR = 4;

    private final SwimContext context;
    private final MemberList members;

    /**
     * The members that are suspect or dead because they did not reply to probes. Members with
     * stronger evidence of a crash, such as a refused connection, are not included.
     */
    private final Set<Address> silent = new LinkedHashSet<>();

    /**
     * The number of other live members that are not {@link #silent}. It is counted from the
     * changes, because the member list already contains all the members that a packet has brought,
     * and those must not hide that this node was in the minority.
     */
    private int replying;

    /**
     * Whether this node removed an unresponsive member from its list while a partition cut it off
     * from most of the cluster. After such removals, the remaining members can look like a
     * majority. This flag remembers the partition, so that its end is still recognized.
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

    /**
     * Handles the end of a period without contact to the cluster. It notifies listeners that events
     * may have been lost, and briefly defers refuting suspicions so that the member list can be
     * synchronized first.
     */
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

    /**
     * Handles a pause of this process, such as a garbage collection or a suspended machine. A pause
     * long enough for this node to be declared dead counts as a loss of contact.
     */
    public void paused(long pauseNanos) {
        if (pauseNanos >= minimumNanos()) {
            ended();
        }
        if (refutation != null) {
            // This node is waiting for a member list sync before it announces that it is alive.
            // Stop waiting, because the process pause suggests a lack of CPU time. The node could
            // be declared dead before the sync completes.
            caughtUp();
        }
    }

    /**
     * Runs the action that announces this node as alive. If the node has just regained contact with
     * the cluster, the action is deferred until its member list is synchronized or the wait times
     * out.
     */
    void refuteWhenCaughtUp(Runnable refute) {
        if (catchUpTimeout.isSet()) {
            refutation = refute;
        } else {
            refute.run();
        }
    }

    /**
     * Returns whether the caller should start a member list sync now. A sync is needed while this
     * node is waiting for an up-to-date member list before it refutes a suspicion. This method
     * returns true only once for each such wait.
     */
    public boolean takeSyncRequest() {
        boolean isNew = refutation != null && !isSyncRequested;
        isSyncRequested |= isNew;
        return isNew;
    }

    /**
     * Records that this node's member list is up to date with a peer's. If the announcement that
     * this node is alive was waiting for that, it is sent now.
     */
    public void viewConfirmed() {
        if (isSyncRequested) {
            caughtUp();
        }
    }

    /**
     * Tracks which members are not replying, to detect the end of a network partition in which this
     * node was on the minority side.
     */
    public void memberChanged(MemberChange change) {
        MemberSnapshot after = change.after();
        Address address = change.member().address();
        if (change.member() == members.self()) {
            return;
        }
        if (isReplying(change.before())) {
            replying--;
        }
        if (after == null) {
            hasForgottenMajority |= isInMinority();
            silent.remove(address);
        } else if (change.member().evidence() == FailureEvidence.NO_REPLY) {
            silent.add(address);
        } else {
            boolean hasArrived = change.isArrivalOrDeparture() && after.status().isLive();
            boolean hasEnded = !after.status().isLive() && silent.contains(address);
            if ((hasArrived || hasEnded) && (hasForgottenMajority || isInMinority())) {
                hasForgottenMajority = false;
                ended();
            }
            if (after.status() != MemberStatus.SUSPECT) {
                silent.remove(address);
            }
        }
        if (isReplying(after)) {
            replying++;
        }
    }

    private boolean isReplying(@Nullable MemberSnapshot member) {
        return member != null
                && member.status().isLive()
                && !silent.contains(member.id().address());
    }

    /**
     * Returns whether this node may be on the minority side of a partition, meaning that at least
     * half of the members are not replying. The member whose change is being handled does not count
     * as replying.
     */
    private boolean isInMinority() {
        return silent.size() > replying;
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
        return context.config().nanos(SUSPICION_MINIMUM);
    }
}
