package io.gossipdiscovery.internal.swim.failuredetector;

import static io.gossipdiscovery.internal.config.Setting.ISOLATION_TIMEOUT;

import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.internal.swim.runtime.Timers.Timer;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Detects that this node is probably cut off: several probes in a row got no reply. Until enough
 * members answer again, no suspect is declared dead for lack of a reply.
 *
 * <p>The isolation also ends after {@code Setting.ISOLATION_TIMEOUT}, because all other members may
 * really be dead.
 */
final class IsolationDetector {
    /** Number of consecutive failed probes after which this node assumes it is cut off. */
    private static final int FAILED_PROBES = 3;

    /** In clusters smaller than this, a node never assumes that it is cut off. */
    private static final int MIN_CLUSTER_SIZE = 4;

    /**
     * A node stops assuming that it is cut off once more than this many members answer its probes.
     */
    private static final int MAX_ANSWERS = 2;

    private final SwimContext context;
    private final MemberList members;
    private final Set<NodeId> answered = new LinkedHashSet<>();
    private final Timer timeout = new Timer();
    private int failedProbes;
    private int inconclusiveProbes;
    private long answeredNanos = Timers.NEVER;
    private boolean isIsolated;

    IsolationDetector(SwimContext context, MemberList members) {
        this.context = context;
        this.members = members;
    }

    boolean isIsolated() {
        return isIsolated;
    }

    /**
     * Returns whether recent probes failed so often that this node's own network may be at fault.
     * It must then wait before it declares a suspect dead.
     *
     * @param sinceNanos when the suspicion began
     */
    boolean mayBeIsolated(long sinceNanos) {
        boolean isSilent = failedProbes + inconclusiveProbes > 1 && !hasAnswerSince(sinceNanos);
        boolean isUndecided = failedProbes == FAILED_PROBES - 1 || failedProbes < FAILED_PROBES && isSilent;
        return isIsolated || isUndecided && members.clusterSize() >= MIN_CLUSTER_SIZE;
    }

    boolean hasAnswerSince(long nanos) {
        return answeredNanos >= nanos;
    }

    /**
     * Records a failure that is only weak evidence that this node is cut off. Either the member was probed because it
     * was silent, or it has never answered this node, and may come from a false rumor.
     */
    void inconclusiveProbeFailed() {
        inconclusiveProbes++;
    }

    void probeFailed() {
        failedProbes++;
        // Enter isolation only at the moment when the count reaches the threshold. With >=, the
        // next failed probe would restart an isolation that had just timed out.
        if (failedProbes == FAILED_PROBES && members.clusterSize() >= MIN_CLUSTER_SIZE && !isIsolated) {
            set(true);
            context.timers().set(timeout, context.config().nanos(ISOLATION_TIMEOUT), () -> set(false));
        }
        endIfAnswered();
    }

    void probeAnswered(NodeId member) {
        failedProbes = 0;
        inconclusiveProbes = 0;
        answeredNanos = context.now();
        if (isIsolated && answered.add(member)) {
            endIfAnswered();
        }
    }

    private void endIfAnswered() {
        if (isIsolated && (answered.size() > MAX_ANSWERS || 2L * answered.size() > aliveCount())) {
            set(false);
            members.rejoinHandler().ended();
        }
    }

    private void set(boolean isIsolated) {
        timeout.cancel();
        this.isIsolated = isIsolated;
        answered.clear();
        context.listeners().notify(l -> l.isolationChanged(isIsolated));
    }

    private long aliveCount() {
        return members.live().stream()
                .filter(m -> m.status() == MemberStatus.ALIVE)
                .count();
    }
}
