package io.gossipdiscovery.internal.swim.membership;

import static io.gossipdiscovery.internal.config.Setting.FLAP_LIMIT;

import io.gossipdiscovery.internal.swim.message.MemberMetadata;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.Timers;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.MemberStatus;
import java.util.Collections;
import java.util.List;

/**
 * Flags a member as flapping if it repeatedly fails and returns, and clears the flag once it has
 * been stable for a while. The flag is local to this node and is not gossiped. It only makes
 * routing prefer other instances.
 */
final class FlapDetector {
    private final SwimContext context;
    private final MemberList members;

    FlapDetector(SwimContext context, MemberList members) {
        this.context = context;
        this.members = members;
    }

    /** Updates the flap history of a member to which a rumor is about to be applied. */
    void beforeStatusChange(TrackedMember member, Rumor.StatusRumor rumor) {
        if (rumor.status() == MemberStatus.LEFT) {
            clearFlapHistory(member);
        } else if (rumor.status() == MemberStatus.DEAD) {
            // A timer clears a member's failure count once the member has run without failing for a
            // while. Cancel that timer, because time spent dead must not count.
            cancelFlapExpiry(member);
        } else if (isComeback(member, rumor)) {
            recordReturn(member);
        }
    }

    /**
     * Clears the flap history if the process at this address now runs entirely different
     * applications.
     */
    void afterMetadataChange(TrackedMember member) {
        FlapHistory history = member.flapHistory;
        if (history != null) {
            List<String> applications = applicationsOf(member);
            if (!applications.isEmpty() && Collections.disjoint(applications, history.applications())) {
                clearFlapHistory(member);
            }
        }
    }

    private boolean isComeback(TrackedMember member, Rumor.StatusRumor rumor) {
        boolean isRestart = rumor.about().generation() > member.id.generation();
        Suspicion suspicion = member.suspicion;
        boolean endsPause = rumor.status() == MemberStatus.ALIVE
                && suspicion != null
                && suspicion.showsPause(members.self().id());
        return member.status == MemberStatus.DEAD || isRestart && member.isLive() || endsPause;
    }

    private void recordReturn(TrackedMember member) {
        int limit = context.config().get(FLAP_LIMIT);
        if (limit == 0 || isOnThisMachine(member.address())) {
            return;
        }
        FlapHistory before = member.flapHistory;
        int returns = before == null ? 1 : before.returns() + 1;
        List<String> applications = applicationsOf(member);
        if (applications.isEmpty() && before != null) {
            // The member's current applications are unknown, so keep those recorded at its previous
            // failure. They are needed to notice when a different application takes over the
            // address.
            applications = before.applications();
        }
        cancelFlapExpiry(member);
        Timers.Timer end = context.timers().schedule(FlapHistory.STEADY_NANOS, () -> expireFlapHistory(member));
        member.flapHistory = new FlapHistory(returns, limit, applications, end);
    }

    private List<String> applicationsOf(TrackedMember member) {
        MemberMetadata metadata = member.metadata();
        return metadata == null ? List.of() : context.hints().applications(metadata);
    }

    private void expireFlapHistory(TrackedMember member) {
        members.update(member, null, false, () -> member.flapHistory = null);
    }

    private void clearFlapHistory(TrackedMember member) {
        cancelFlapExpiry(member);
        member.flapHistory = null;
    }

    void cancelFlapExpiry(TrackedMember member) {
        if (member.flapHistory != null) {
            member.flapHistory.end().cancel();
        }
    }

    /**
     * Returns whether a member runs on this machine. Such members never count as flapping, because
     * developers restart local applications on purpose and each stop is detected immediately.
     */
    private boolean isOnThisMachine(Address address) {
        Address self = members.self().address();
        return address.isLoopback() || address.withPort(self.port()).equals(self);
    }
}
