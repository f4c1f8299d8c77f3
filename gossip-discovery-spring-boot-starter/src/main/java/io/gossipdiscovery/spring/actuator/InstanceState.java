package io.gossipdiscovery.spring.actuator;

import io.gossipdiscovery.model.FailureEvidence;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;

import org.jspecify.annotations.Nullable;

/** Displayed state of an instance: its announced status, an ejection, or a failure of its node. */
public enum InstanceState {
    UP,
    STARTING,
    DRAINING,
    OUT_OF_SERVICE,
    UNKNOWN,
    /** This application's load balancer ejected the instance after a failed call. */
    EJECTED,
    /** The instance's node failed and recovered too often. */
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
