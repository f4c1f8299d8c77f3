package io.gossipdiscovery.internal.swim.membership;

import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.MemberSnapshot;
import org.jspecify.annotations.Nullable;

/**
 * One change in the member list. The changed member may be the local node.
 *
 * @param member the member's current state, which may be newer than {@code after}
 * @param before null if the member was unknown
 * @param after null if the member was forgotten
 * @param cause the rumor that brought the change, or null if there was none. For a change of the
 *     metadata, it is a {@link Rumor.MetadataVersion}
 * @param mustGossip whether to gossip the cause
 */
public record MemberChange(
        TrackedMember member,
        @Nullable MemberSnapshot before,
        @Nullable MemberSnapshot after,
        @Nullable Rumor cause,
        boolean mustGossip) {

    /** Whether the member appeared, disappeared, restarted, died or came back. */
    public boolean isArrivalOrDeparture() {
        return before == null
                || after == null
                || !before.id().equals(after.id())
                || before.status().isLive() != after.status().isLive();
    }

    /**
     * Returns whether the member has announced anew that it is alive, as it does when it is
     * suspected.
     */
    public boolean isRefutation() {
        return before != null
                && after != null
                && before.id().equals(after.id())
                && after.incarnation() > before.incarnation();
    }
}
