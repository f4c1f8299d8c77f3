package io.gossipdiscovery.spring.internal.actuator;

import io.gossipdiscovery.catalog.CatalogEntry;
import io.gossipdiscovery.internal.swim.message.FailureEvidence;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;

import org.jspecify.annotations.Nullable;

/**
 * The state that the actuator shows for an instance: either the status that the instance announces,
 * or a problem that this node has detected. Whether the instance gets calls is reported separately.
 */
public enum InstanceDisplayState {
    UP,
    STARTING,
    DRAINING,
    OUT_OF_SERVICE,
    UNKNOWN,
    /**
     * The instance is up, but gets fewer calls from this application because it fails or is slow.
     */
    OUTLIER,
    /** This application could not connect to the instance a short time ago. */
    EJECTED,
    /** The instance's node failed and came back repeatedly. */
    FLAPPING,
    /** The instance's node does not reply to probes. */
    SUSPECT,
    /** The instance's node accepts TCP connections but does not reply to probes. */
    FROZEN,
    DOWN,
    DEAD;

    /** Returns the most severe state that applies to the instance. */
    static InstanceDisplayState of(
            Member member, Instance instance, @Nullable FailureEvidence evidence) {
        if (member.status() == MemberStatus.DEAD) {
            return DEAD;
        }
        if (instance.status() == InstanceStatus.DOWN) {
            return DOWN;
        }
        if (member.isUnresponsive()) {
            return evidence == FailureEvidence.FROZEN ? FROZEN : SUSPECT;
        }
        if (member.isFlapping()) {
            return FLAPPING;
        }
        return valueOf(instance.status().name());
    }

    /**
     * Returns the state to display for an instance that a node announces on behalf of another
     * process, such as a Eureka client. If several states apply, the most severe one is returned.
     */
    static InstanceDisplayState of(CatalogEntry held) {
        InstanceDisplayState own = valueOf(held.instance().status().name());
        if (own != DOWN && held.status() == MemberStatus.SUSPECT) {
            return SUSPECT;
        }
        return own != DOWN && held.isFlapping() ? FLAPPING : own;
    }

    /**
     * Returns the state to display, taking into account whether this application's load balancer
     * has ejected the instance or found it to be an outlier. EJECTED or OUTLIER replaces this state
     * only if it is more severe.
     */
    InstanceDisplayState with(boolean isEjected, boolean isOutlier) {
        if (isEjected && this != DOWN && !isOfNode()) {
            return EJECTED;
        }
        return this == UP && isOutlier ? OUTLIER : this;
    }

    /** Returns false if this state says that the instance's node does not reply. */
    boolean isReplying() {
        return this != DEAD && this != FROZEN && this != SUSPECT;
    }

    /** Returns whether this state describes the whole node rather than one instance. */
    boolean isOfNode() {
        return this == DEAD || this == FROZEN || this == SUSPECT || this == FLAPPING;
    }
}
