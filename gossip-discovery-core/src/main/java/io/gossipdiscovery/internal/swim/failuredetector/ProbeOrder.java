package io.gossipdiscovery.internal.swim.failuredetector;

import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next member to probe by iterating over a list that is reshuffled after each pass. New
 * members are inserted at a random position in the rest of the current pass (SWIM 4.3).
 */
final class ProbeOrder {
    /**
     * Maximum length of the list of members to probe. At the limit, the list is rebuilt from the
     * live members, so that constant joins cannot grow it without bound.
     */
    private static final int CAPACITY = 2 * MemberList.CAPACITY;

    private final MemberList members;
    private final RandomGenerator random;
    private final List<TrackedMember> round = new ArrayList<>();
    private int next;

    ProbeOrder(MemberList members, RandomGenerator random) {
        this.members = members;
        this.random = random;
    }

    /**
     * If a member has joined or come back, inserts it at a random position among the members that
     * are still to be probed in the current pass.
     */
    void memberChanged(MemberChange change) {
        TrackedMember member = change.member();
        if (!change.isArrivalOrDeparture() || !member.isLive() || member == members.self()) {
            return;
        }
        boolean isNew = change.before() == null;
        if (round.size() >= CAPACITY) {
            startRound(); // the new round includes this member
        } else if (isNew || !round.subList(next, round.size()).contains(member)) {
            round.add(next + random.nextInt(round.size() - next + 1), member);
        }
    }

    /** Returns the next live member, or null if there is none. */
    @Nullable
    TrackedMember next() {
        for (int left = round.size() - next + members.live().size(); left > 0; left--) {
            if (next == round.size()) {
                startRound();
            }
            TrackedMember member = round.get(next++);
            if (members.getLive(member.id()) == member) {
                return member;
            }
        }
        return null;
    }

    private void startRound() {
        round.clear();
        round.addAll(members.live());
        next = 0;
        for (int i = round.size() - 1; i > 0; i--) {
            Collections.swap(round, i, random.nextInt(i + 1));
        }
    }
}
