package io.gossipdiscovery.internal.swim.runtime;

import io.gossipdiscovery.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one probe.
 *
 * @param replyPath how the reply came, or null if there was none
 * @param attempts number of attempts, direct or through helpers
 * @param helpers members that pinged the target for this node and got no reply either
 * @param missingHelpers members that were asked to do so, but did not answer this node
 * @param tcp outcome of the TCP connection attempt, or null if none was tried
 */
public record ProbeResult(
        NodeId target,
        @Nullable ReplyPath replyPath,

        int attempts,
        List<NodeId> helpers,
        List<NodeId> missingHelpers,
        @Nullable TcpAnswer tcp,
        long durationNanos) {

    /** The route by which a probe reply arrived. */
    public enum ReplyPath {
        /** The member replied directly, by UDP. */
        UDP,
        /** The member replied directly, by TCP. */
        TCP,
        /**
         * The member replied indirectly: another node pinged it on behalf of this node and
         * forwarded the reply.
         */
        HELPER
    }

    /** Result of a TCP connection attempt to a member. */
    public enum TcpAnswer {
        /** The member's machine refused the connection: no process listens at the port. */
        REFUSED,
        /** The connection was opened. The operating system does this for a paused process too. */
        ACCEPTED,
        /** The connection was neither opened nor refused before the probe ended. */
        NO_ANSWER
    }

    public boolean isAnswered() {
        return replyPath != null;
    }
}
