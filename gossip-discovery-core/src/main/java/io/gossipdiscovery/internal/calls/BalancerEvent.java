package io.gossipdiscovery.internal.calls;

import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Target;

/**
 * A change in the decisions of a balancer that is worth logging.
 *
 * @param kind what has changed
 * @param target the instance that the event is about
 * @param text the evidence or the new state, as human-readable text. For {@code EJECTED}, it is the
 *     name of a {@link ConnectionFailure}
 */
public record BalancerEvent(Kind kind, Target target, String text) {
    /** The kinds of events. Later versions may add some. */
    public enum Kind {
        /** Several connections to the instance have failed in a row. */
        EJECTED,
        /**
         * Calls to the instance fail or are slow significantly more often than calls to the other
         * instances of its service.
         */
        OUTLIER_FOUND,
        /**
         * The instance no longer performs worse than the service's other instances. It may have
         * recovered, or the others may have become just as bad.
         */
        OUTLIER_CLEARED
    }
}
