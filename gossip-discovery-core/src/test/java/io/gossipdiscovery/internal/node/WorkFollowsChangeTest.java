package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.node.MeasuredNode.Cost;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.function.Function;

/**
 * While nothing changes, a node's work does not depend on the size of the cluster. When something
 * changes, the work depends on the size of the change. The number of copies of a rumor grows with
 * the logarithm of the cluster's size, which the limits allow for.
 */
class WorkFollowsChangeTest {
    private static final int ROUNDS = 9;

    @Test
    void anIdleSecondCostsTheSameInALargeCluster() {
        assertGrowth(MeasuredNode.among(500, 1), it -> it.idleSecond(60), 1.2, 1);
    }

    @Test
    void aChangeCostsLittleMoreInALargeCluster() {
        assertGrowth(MeasuredNode.among(500, 1), it -> it.change(10), 2, 2);
    }

    @Test
    void aJoinCostsLittleMoreInALargeCluster() {
        assertGrowth(MeasuredNode.among(500, 1), it -> it.join(2), 2, 2);
    }

    @Test
    void aChangeCostsLittleMoreIfTheMembersHaveManyInstances() {
        assertGrowth(MeasuredNode.among(20, 100), it -> it.change(10), 2, 1.2);
    }

    /**
     * Compares a node with one among 20 members. The two alternate, and the median counts, because
     * the compiler removes allocations while the test runs.
     */
    private static void assertGrowth(
            MeasuredNode large,
            Function<MeasuredNode, Cost> operation,
            double maxBytes,
            double maxPackets) {
        try (large;
                MeasuredNode small = MeasuredNode.among(20, 1)) {
            double[] bytes = new double[ROUNDS];
            double[] packets = new double[ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                Cost few = operation.apply(small);
                Cost many = operation.apply(large);
                bytes[round] = many.allocatedBytes() / few.allocatedBytes();
                packets[round] = many.packets() / few.packets();
            }
            System.out.printf("Ratios: bytes %.2f, packets %.2f%n", median(bytes), median(packets));
            assertThat(median(bytes)).as("ratio of allocated bytes").isLessThanOrEqualTo(maxBytes);
            assertThat(median(packets)).as("ratio of packets").isLessThanOrEqualTo(maxPackets);
        }
    }

    private static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
