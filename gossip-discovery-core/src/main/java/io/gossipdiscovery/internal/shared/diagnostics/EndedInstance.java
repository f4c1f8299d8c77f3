package io.gossipdiscovery.internal.shared.diagnostics;

import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/**
 * An instance that no longer runs, as one node remembers it. Immutable.
 *
 * @param node the node that ran or held the instance. Another process may have its address now
 * @param instance what that node last announced
 * @param cause how the instance ended
 * @param at when it ended, or when the remembering node learned of that
 * @param evidence why the node was declared dead if {@code cause} is DIED, otherwise null
 */
public record EndedInstance(
        NodeId node,
        Instance instance,
        Cause cause,
        Instant at,
        @Nullable FailureEvidence evidence) {

    /**
     * Returns whether the instance ended without an orderly shutdown: its node died or was
     * replaced, and the instance was not DRAINING.
     */
    public boolean isCrash() {
        return (cause == Cause.DIED || cause == Cause.REPLACED)
                && instance.status() != InstanceStatus.DRAINING;
    }

    /** How an instance ended. Later versions may add causes. */
    public enum Cause {
        /**
         * The application removed the instance, and its node kept running. Also the end of a held
         * instance, whether it stopped or crashed.
         */
        DEREGISTERED,
        /** The node left the cluster in an orderly way. */
        LEFT,
        /** The node was declared dead. */
        DIED,
        /** A new process took the node's address before its end was noticed, as after a crash. */
        REPLACED,
        /**
         * The node disappeared while the observing node was paused, or the node that held the
         * instance stopped and no other node took it over.
         */
        UNKNOWN
    }
}
