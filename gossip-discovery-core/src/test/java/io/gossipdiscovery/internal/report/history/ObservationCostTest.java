package io.gossipdiscovery.internal.report.history;

import static io.gossipdiscovery.internal.report.history.TestMembers.member;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A scrape and an open page read the history every few seconds, under the lock for which the event loop waits. */
class ObservationCostTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Test
    void observationsCostTheSameInALargerClusterWhoseMembersHaveBeenReplaced() {
        long few = bytes(afterRollout(500));
        assertThat(bytes(afterRollout(5000))).isLessThan(few * 3 / 2);
    }

    @Test
    void onlyEachPercentOfALargeClustersAgreementsIsAChange() {
        History history = afterRollout(5000);
        long before = history.changes();
        IntStream.range(0, 5000).forEach(it -> history.viewsCompared(id(it, 2), true));

        assertThat(history.changes() - before).isBetween(90L, 100L);
    }

    private static History afterRollout(int members) {
        History history = new History(id(-1, 1), () -> Instant.EPOCH, () -> 0, event -> {});
        for (int i = 0; i < members; i++) {
            Member old = member(id(i, 1), "old-" + i, MemberStatus.ALIVE);
            history.memberChanged(null, old);
            history.memberChanged(old, member(id(i, 2), "new-" + i, MemberStatus.ALIVE));
        }
        assertThat(history.terminatedInstances()).hasSize(TerminatedInstances.MAX_INSTANCES);
        return history;
    }

    private static NodeId id(int number, long generation) {
        return new NodeId(Address.v4(0x0a000010 + number, 7946), generation);
    }

    private static long bytes(History history) {
        history.observations();
        long before = THREADS.getCurrentThreadAllocatedBytes();
        history.observations();
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
}
