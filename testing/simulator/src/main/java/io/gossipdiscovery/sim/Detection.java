package io.gossipdiscovery.sim;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.time.Duration;

/**
 * A node changed the status of a member to SUSPECT, DEAD or LEFT.
 *
 * @param at time since the simulation began
 * @param node the node that made the change
 * @param kind whether that was right
 */
public record Detection(Duration at, int node, NodeId member, MemberStatus status, Kind kind) {
    /** Whether a detection was right. */
    public enum Kind {
        /** The member has ended, or is leaving. */
        CORRECT,
        /** The member runs, but is paused or unreachable for this node. */
        UNREACHABLE,
        /** The member is reachable again. The rumor comes from a time when it was not. */
        AFTERMATH,
        /** The member runs and was always reachable since it last refuted a suspicion. */
        FALSE_POSITIVE
    }
}
