package io.gossipdiscovery.internal.swim.runtime;

import io.gossipdiscovery.model.NodeId;
import java.time.Duration;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** When this node last exchanged packets with a member, by each transport. Immutable. */
public record MemberTraffic(NodeId member, Ages udp, Ages tcp) {
    /**
     * The ages of the latest packets of one transport.
     *
     * @param sinceUnanswered time since the node sent a ping that was not answered, or null
     * @param sinceReceived time since a packet of the member last arrived, or null
     */
    public record Ages(
            @Nullable Duration sinceUnanswered, @Nullable Duration sinceReceived) {
        public static final Comparator<Ages> LATEST_FIRST =
                Comparator.comparingLong(it -> it.sinceReceived == null ? Long.MAX_VALUE : it.sinceReceived.toNanos());
    }

    public boolean isUnanswered() {
        return udp.sinceUnanswered != null || tcp.sinceUnanswered != null;
    }
}
