package io.gossipdiscovery.internal.catalog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something on this node that calls one service, usually a load balancer. The node checks the ports of a service
 * frequently only while it is called. The event loop uses these methods, so they must not block.
 */
public interface Caller {

    /** Returns the name that is called, such as {@code orders} or {@code orders--west}. */
    String service();

    /** Returns whether the service has been called recently. */
    boolean isActive(long nowNanos);

    /** Returns whether a call to this address has succeeded since the given time, which shows that the instance runs. */
    boolean hasSucceededSince(Target target, long nanos);

    /** Returns whether the latest call went to a fallback address, although gossip has known instances of the service. */
    default boolean hasFallenBack() {
        return false;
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
         * Passes the result to the caller, and returns whether the instance has passed. Never runs on the event loop.
         *
         * @param failure why the node could not connect. It is null after a success, and if the attempt says nothing
         *     about the instance, for example because calls use a proxy
         */
        boolean complete(long startNanos, @Nullable Throwable failure);
    }
}
