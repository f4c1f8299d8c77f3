package io.gossipdiscovery.swim.membership;

import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.swim.message.Rumor;

import org.jspecify.annotations.Nullable;

/**
 * One change of what this node knows about a member, itself included.
 *
 * @param member the member's current state, which may be newer than {@code after}
 * @param before null if the member was unknown
 * @param after null if the member was forgotten
 * @param cause the rumor that brought the change, or null if there was none
 * @param mustGossip whether to gossip the cause
 */
public record MemberChange(
        MemberState member,
        @Nullable Member before,
        @Nullable Member after,
        @Nullable Rumor cause,
        boolean mustGossip) {

    /** Whether the member appeared, disappeared, restarted, died or came back. */
    public boolean isArrivalOrDeparture() {
        return before == null
                || after == null
                || !before.id().equals(after.id())
                || before.status().isLive() != after.status().isLive();
    }

    /** Whether the member's incarnation increased, as it does when it refutes a suspicion. */
    public boolean isRefutation() {
        return before != null
                && after != null
                && before.id().equals(after.id())
                && after.incarnation() > before.incarnation();
    }
}
