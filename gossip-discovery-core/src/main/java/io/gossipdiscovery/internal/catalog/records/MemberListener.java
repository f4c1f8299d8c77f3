package io.gossipdiscovery.internal.catalog.records;

import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.NodeId;
import org.jspecify.annotations.Nullable;

/** A listener of the protocol that also receives the members in their decoded form. */
public interface MemberListener extends SwimListener {
    /**
     * What this node knows about a member has changed. This includes the node itself.
     *
     * @param before null if the member was unknown
     * @param after null if the member was forgotten
     */
    default void memberChanged(@Nullable Member before, @Nullable Member after) {}

    /**
     * Called when this node ignores an invalid record of a member, such as an instance or the
     * labels.
     *
     * @param reason what is wrong, as printable text
     */
    default void recordDropped(NodeId owner, String reason) {}
}
