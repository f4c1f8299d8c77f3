package io.gossipdiscovery.internal.swim.failuredetector;

import static io.gossipdiscovery.internal.swim.TestContext.nodeId;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.TestContext;
import io.gossipdiscovery.internal.swim.membership.MemberChange;
import io.gossipdiscovery.internal.swim.membership.MemberList;
import io.gossipdiscovery.internal.swim.membership.Membership;
import io.gossipdiscovery.internal.swim.membership.TrackedMember;
import io.gossipdiscovery.internal.swim.message.Rumor;
import io.gossipdiscovery.internal.swim.runtime.SwimContext;
import io.gossipdiscovery.internal.swim.runtime.SwimListener;
import io.gossipdiscovery.model.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ProbeOrderTest {
    private final SwimContext context = TestContext.of(NodeConfig.lan(), new SwimListener() {});
    private final Membership membership = new Membership(context, nodeId(1, 1));
    private final MemberList members = membership.members();

    @Test
    @DisplayName("SWIM 4.3: each member is probed once in a round")
    void eachMemberIsProbedOnceInARound() {
        ProbeOrder order = new ProbeOrder(members, new Random(1));
        for (int i = 2; i < 52; i++) {
            add(order, nodeId(i, 1));
        }
        for (int round = 0; round < 5; round++) {
            Set<NodeId> probed = new HashSet<>();
            for (int i = 0; i < 50; i++) {
                probed.add(order.next().id());
            }
            assertThat(probed).hasSize(50);
        }
    }

    @Test
    @DisplayName("SWIM 4.3: a new member gets a random place in the round")
    void aNewMemberGetsARandomPlace() {
        for (int i = 2; i < 12; i++) {
            membership.merge(new Rumor.Alive(nodeId(i, 1), 1), false);
        }
        Set<Integer> places = new HashSet<>();
        for (int seed = 0; seed < 100; seed++) {
            ProbeOrder order = new ProbeOrder(members, new Random(seed));
            members.live().forEach(member -> order.memberChanged(added(member)));
            int place = 0;
            while (!order.next().id().equals(nodeId(11, 1))) {
                place++;
            }
            places.add(place);
        }
        assertThat(places).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
    }

    private static MemberChange added(TrackedMember member) {
        return new MemberChange(member, null, member.snapshot(), null, false);
    }

    @Test
    void membersThatLeftDoNotFillTheList() {
        List<Integer> sizes = new ArrayList<>();
        ProbeOrder order = new ProbeOrder(members, recording(sizes));
        add(order, nodeId(2, 1));
        for (int i = 3; i < 100_000; i++) {
            add(order, nodeId(i, 1));
            membership.merge(new Rumor.Left(nodeId(i, 1), 1, 3_599), false);
            TestContext.advance(context, 1_000); // forgets it
            applyChanges(order);
        }
        assertThat(sizes).allMatch(size -> size <= 2 * MemberList.CAPACITY + 1);
        assertThat(order.next().id()).isEqualTo(nodeId(2, 1));
    }

    private void add(ProbeOrder order, NodeId id) {
        membership.merge(new Rumor.Alive(id, 1), false);
        applyChanges(order);
    }

    private void applyChanges(ProbeOrder order) {
        MemberChange change;
        while ((change = members.nextChange()) != null) {
            order.memberChanged(change);
        }
    }

    /** Returns random numbers, and records the bound of each call. */
    private static RandomGenerator recording(List<Integer> sizes) {
        Random random = new Random(1);
        return new RandomGenerator() {
            @Override
            public long nextLong() {
                return random.nextLong();
            }

            @Override
            public int nextInt(int bound) {
                sizes.add(bound);
                return random.nextInt(bound);
            }
        };
    }
}
