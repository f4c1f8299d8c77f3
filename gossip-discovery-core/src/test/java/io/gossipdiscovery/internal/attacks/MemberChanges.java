package io.gossipdiscovery.internal.attacks;

import io.gossipdiscovery.internal.catalog.records.MemberListener;
import io.gossipdiscovery.model.Member;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Records what nodes learn about the members, even if it lasts for a moment only. */
final class MemberChanges implements MemberListener {
    /** One node changed its mind about a member. Null stands for an unknown member. */
    record Change(Member before, Member after) {
        /** Whether the member came, went, restarted or became suspect. */
        boolean isMembership() {
            return before == null
                    || after == null
                    || !before.id().equals(after.id())
                    || before.status() != after.status();
        }
    }

    private final Queue<Change> all = new ConcurrentLinkedQueue<>();

    @Override
    public void memberChanged(Member before, Member after) {
        all.add(new Change(before, after));
    }

    List<Change> all() {
        return List.copyOf(all);
    }

    /** Returns all changes except those of services. */
    List<Change> ofMembership() {
        return all.stream().filter(Change::isMembership).toList();
    }

    void clear() {
        all.clear();
    }
}
