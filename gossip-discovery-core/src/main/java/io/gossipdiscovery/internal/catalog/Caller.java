package io.gossipdiscovery.internal.catalog;

import io.gossipdiscovery.diagnostics.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A component on this node that calls one service, usually a load balancer. The node checks the ports of a service
 * frequently only while that service has an active caller. These methods run on the event loop and must not block.
 */
public interface Caller {

    /** Returns the name of the called service, in any case. */
    String service();

    /** Returns whether the service has been called recently. */
    boolean isActive(long nowNanos);

    /** Returns whether a call to this address has succeeded since the given time, which shows that the instance runs. */
    boolean hasSucceededSince(Target target, long nanos);

    /**
     * Returns whether the latest call went to the fallback address, although the service is, or once was, registered
     * through gossip.
     */
    default boolean hasFallenBack() {
        return false;
    }

    /** Returns the problems that the outcomes of its calls show. There are none unless it counts its calls. */
    default List<Problem> problems(long nowNanos) {
        return List.of();
    }

    /** Returns the ports that the node should check for this caller, such as those of ejected instances. */
    default List<WantedCheck> wantedChecks() {
        return List.of();
    }

    /** A caller's request to check a port. */
    interface WantedCheck {

        Target target();

        /** Returns whether calls depend on the result, so that the check must start at once. */
        boolean isUrgent();

        /** Returns whether {@link #complete} may block for a TLS handshake. */
        boolean needsHandshake();

        /**
         * Passes the result of the connection attempt to the {@link Caller}, and returns whether the instance has
         * passed the check. Never runs on the event loop.
         *
         * @param failure why the node could not connect, or null if the attempt succeeded or was inconclusive, for
         *     example because calls go through a proxy
         */
        boolean complete(long startNanos, @Nullable Throwable failure);
    }
}
