package io.gossipdiscovery.spring.actuator;

import io.gossipdiscovery.model.FailureEvidence;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;

import org.jspecify.annotations.Nullable;

/** State of an instance in the actuator: its own status, or a problem that this node detected. */
public enum InstanceState {
    UP,
    STARTING,
    DRAINING,
    OUT_OF_SERVICE,
    UNKNOWN,
    /** This application's load balancer temporarily avoids the instance because a call failed. */
    EJECTED,
    /** Callers avoid the instance because its node failed and came back repeatedly. */
    FLAPPING,
    /** The instance's node does not reply to probes. */
    SUSPECT,
    /** The instance's node accepts TCP connections but does not reply to probes. */
    FROZEN,
    DOWN,
    DEAD;

    /** Returns the most severe state that applies to the instance. */
    static InstanceState of(
            Member member,
            Instance instance,
            @Nullable FailureEvidence evidence,
            boolean isEjected) {
        if (member.status() == MemberStatus.DEAD) {
            return DEAD;
        }
        if (instance.status() == InstanceStatus.DOWN) {
            return DOWN;
        }
        if (member.status() == MemberStatus.SUSPECT && member.isAvoided()) {
            return evidence == FailureEvidence.FROZEN ? FROZEN : SUSPECT;
        }
        if (member.isFlapping()) {
            return FLAPPING;
        }
        return isEjected ? EJECTED : valueOf(instance.status().name());
    }

    /** Returns whether this state describes the whole node rather than one instance. */
    boolean isOfNode() {
        return this == DEAD || this == FROZEN || this == SUSPECT || this == FLAPPING;
    }
}
