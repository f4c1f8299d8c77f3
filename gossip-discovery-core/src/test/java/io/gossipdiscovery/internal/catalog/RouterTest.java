package io.gossipdiscovery.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.gossipdiscovery.catalog.InstanceState;
import io.gossipdiscovery.catalog.Selection;
import io.gossipdiscovery.internal.balancer.Target;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.model.NodeMetadata;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests which priority each instance gets. Each instance has a number. */
class RouterTest {
    private final Map<Integer, Member> members = new TreeMap<>();
    private final CatalogKeeper keeper = new CatalogKeeper();
    private CatalogSnapshot catalog = CatalogSnapshot.empty();
    private Router router = Router.create();
    private long generation = 1;

    @Test
    void instancesArePreferredInTheOrderUpSuspectDrainingDead() {
        add("up", "suspect", "draining", "dead", "down");
        assertThat(select().leftOut().values())
                .containsExactly(InstanceState.SUSPECT, InstanceState.DRAINING, InstanceState.DOWN, InstanceState.DEAD);

        for (int best = 0; best <= 3; best++) {
            assertThat(called()).containsExactly(best);
            assertThat(select().isLastResort()).isEqualTo(best > 0);
            set(best, "left");
        }
        assertThat(called()).isEmpty();
    }

    @Test
    void anUnconfirmedInstanceIsALastResortAndOneOutOfServiceIsNoCandidate() {
        add("up", "suspect", "draining", "dead", "down", "up");
        router = router.withFilter(it -> !it.id().equals("5"));

        assertThat(select().candidates(Instance::id))
                .extracting(Candidate::instance, Candidate::priority, Candidate::rank)
                .containsExactly(
                        tuple("0", Priority.HEALTHY, 0),
                        tuple("1", Priority.LAST_RESORT, 0),
                        tuple("2", Priority.LAST_RESORT, 1),
                        tuple("3", Priority.LAST_RESORT, 2));
    }

    @Test
    void allFiltersAreAppliedBeforePriorities() {
        add("up", "up", "suspect");
        router = router.withFilter(it -> !it.id().equals("0"))
                .withFilter(it -> !it.id().equals("1"));

        assertThat(called()).containsExactly(2);
        assertThat(select().leftOut().values()).containsExactly(InstanceState.FILTERED, InstanceState.FILTERED);
    }

    @Test
    void filtersAreAskedOnceUntilAnInstanceChanges() {
        AtomicInteger asked = new AtomicInteger();
        router = router.withFilter(it -> asked.incrementAndGet() > 1);
        add("up", "up", "up");
        Selection before = select();

        assertThat(router.select(catalog, "CART")).isSameAs(before);
        assertThat(asked).hasValue(3);
    }

    @Test
    void aTargetIgnoresCaseAndTheBracketsOfAnAddress() {
        assertThat(new Target("[::A]", 80)).isEqualTo(new Target("::a", 80)).hasToString("[::a]:80");
    }

    private void add(String... states) {
        for (String state : states) {
            set(members.size(), state);
        }
    }

    private void set(int number, String state) {
        if (state.equals("dead")) {
            set(number, "up");
        }
        Instance instance = switch (state) {
            case "draining" -> cart(number).withStatus(InstanceStatus.DRAINING);
            case "down" -> cart(number).withStatus(InstanceStatus.DOWN);
            default -> cart(number);
        };
        MemberStatus status = switch (state) {
            case "suspect" -> MemberStatus.SUSPECT;
            case "dead" -> MemberStatus.DEAD;
            case "left" -> MemberStatus.LEFT;
            default -> MemberStatus.ALIVE;
        };
        members.put(
                number,
                new Member(
                        new NodeId(Address.v4(0x0a000001 + number, 7946), generation),
                        status,
                        1,
                        Optional.of(NodeMetadata.first(Map.of()).next(List.of(instance))),
                        state.equals("suspect"),
                        state.equals("dead")));
        List<Member> latest = new ArrayList<>(members.values());
        keeper.update(latest, 0);
        catalog = keeper.catalog();
    }

    private Selection select() {
        return router.select(catalog, "cart");
    }

    private List<Integer> called() {
        return select().instances().stream().map(it -> Integer.valueOf(it.id())).toList();
    }

    private static Instance cart(int number) {
        return Instance.of("cart", "" + number, "::1", 8000 + number);
    }
}
