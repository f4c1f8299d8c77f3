package io.gossipdiscovery.internal.catalog;

import static io.gossipdiscovery.internal.catalog.UnansweredCalls.PATIENCE_NANOS;
import static io.gossipdiscovery.internal.catalog.UnansweredCalls.SWEEP_PAUSE_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.swim.TestNode;
import io.gossipdiscovery.model.Address;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnansweredCallsTest {
    /** Near the maximum, because {@code System.nanoTime()} may overflow. */
    private static final long START = Long.MAX_VALUE - 5;

    private final CatalogSnapshot catalog = new CatalogKeeper()
            .update(IntStream.range(1, 4).mapToObj(UnansweredCallsTest::member).toList(), 0);
    private final List<Long> scheduled = new ArrayList<>();
    private final UnansweredCalls calls = new UnansweredCalls(scheduled::add);

    @Test
    void theFirstCallWithoutAnAnswerCountsAndCausesOneProbe() {
        calls.started("Stock", target(1), START);
        calls.started("Stock", target(2), START);
        calls.started("Stock", target(1), START + PATIENCE_NANOS - 1);
        calls.answered(target(2));

        assertThat(scheduled).containsExactly(PATIENCE_NANOS);
        assertThat(sweep(PATIENCE_NANOS, Set.of())).containsExactly(address(1));
        assertThat(scheduled).as("no sweep without a call").hasSize(1);
        assertThat(sweep(10 * PATIENCE_NANOS, Set.of())).isEmpty();
    }

    @Test
    void aYoungerCallAndAMemberThatHasToWaitGetAnotherSweep() {
        calls.started("stock", target(1), START);
        calls.started("stock", target(2), START + PATIENCE_NANOS / 2);

        assertThat(sweep(PATIENCE_NANOS, Set.of(address(1)))).containsExactly(address(1));
        assertThat(sweep(PATIENCE_NANOS + SWEEP_PAUSE_NANOS, Set.of())).containsExactly(address(1));
        assertThat(sweep(PATIENCE_NANOS * 3 / 2, Set.of())).containsExactly(address(2));

        assertThat(scheduled)
                .containsExactly(PATIENCE_NANOS, SWEEP_PAUSE_NANOS, PATIENCE_NANOS / 2 - SWEEP_PAUSE_NANOS);
    }

    @Test
    void anInstanceOfAnotherRegistryIsForgotten() {
        calls.started("stock", target(9), START);

        assertThat(sweep(PATIENCE_NANOS, Set.of())).isEmpty();
        assertThat(scheduled).hasSize(1);
    }

    @Test
    void aCallSchedulesASweepAgainIfTheEarlierOneWasLost() {
        calls.started("stock", target(1), START);

        calls.reset();
        calls.started("stock", target(1), START);

        assertThat(scheduled).hasSize(2);
    }

    private Set<Address> sweep(long afterNanos, Set<Address> waiting) {
        Set<Address> silent = new HashSet<>();
        calls.sweep(
                catalog,
                members -> {
                    silent.addAll(members);
                    return waiting;
                },
                START + afterNanos);
        return silent;
    }

    private static Target target(int node) {
        return new Target("10.1.0." + node, 80);
    }

    private static Address address(int node) {
        return TestNode.nodeId(node, 1).address();
    }

    private static Member member(int node) {
        Instance instance = Instance.of("stock", "" + node, target(node).host(), 80);
        return new Member(
                TestNode.nodeId(node, 1),
                MemberStatus.ALIVE,
                1,
                Optional.of(NodeMetadata.first(Map.of()).next(List.of(instance))));
    }
}
