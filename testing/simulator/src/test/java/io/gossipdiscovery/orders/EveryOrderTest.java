package io.gossipdiscovery.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossipdiscovery.internal.swim.message.Rumor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs short scenarios with three nodes in every order in which packets can arrive, be delayed or
 * be lost. {@link ExploredNode} checks each change. In the end, all nodes must agree.
 *
 * <p>{@code -Dorders.depth=8} sets the number of choices, {@code -Dorders.lost=2} the number of
 * packets that may be lost.
 */
@Tag("simulate")
class EveryOrderTest {
    private static final int DEPTH = Integer.getInteger("orders.depth", 6);
    private static final int MAX_LOST = Integer.getInteger("orders.lost", 1);

    @ParameterizedTest
    @EnumSource
    void inEveryOrderAllNodesAgreeInTheEnd(OrderScenario scenario) {
        Explorer explorer = new Explorer(scenario, DEPTH, MAX_LOST).explore();
        System.out.printf("%s: %d orders, %d states%n", scenario, explorer.orderCount(), explorer.stateCount());
        assertThat(explorer.orderCount()).isPositive();
    }

    @Test
    void anOrderThatFailsIsNamed() {
        Explorer.Scenario forgedLeave = nodes -> {
            nodes.form(3);
            nodes.forge(1, 0, new Rumor.Left(ThreeNodes.firstId(2), 1, 0));
        };
        assertThatThrownBy(new Explorer(forgedLeave, 2, 0)::explore)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("[")
                .hasMessageContaining("sees that a node left, which stays");
    }
}
