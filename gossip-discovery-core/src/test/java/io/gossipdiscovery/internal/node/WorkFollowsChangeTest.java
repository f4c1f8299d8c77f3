package io.gossipdiscovery.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.node.MeasuredNode.Cost;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest(name = "{0} instances on each member, {1} members for each service")
    @CsvSource({"1, 10", "16, 10", "16, 1000", "100, 1", "1, 10000"})
    @Tag("slow")
    void allocationGrowsLinearlyWithTheNumberOfFailedInstances(int instances, int replicas) {
        IntToDoubleFunction bytes =
                lost -> MeasuredNode.among(1 + MeasuredNode.SURVIVORS + lost / instances, instances, replicas)
                        .massLoss()
                        .allocatedBytes();
        bytes.applyAsDouble(400); // loads the classes

        // The smaller loss comes last, so that it is the one to gain from the compiler's progress.
        double large = bytes.applyAsDouble(1600);
        double small = bytes.applyAsDouble(400);

        System.out.printf("%.1f MB for 1,600, %.1f MB for 400%n", large / 1e6, small / 1e6);
        assertThat(large / small).as("ratio of allocated bytes").isLessThanOrEqualTo(5);
    }

    /** Both nodes get the same number of replies in total. A recount would not allocate, so the thread's CPU time counts too. */
    @Test
    void waitingUntilAllHaveSeenAChangeCostsTheSameForEachMember() {
        MeasuredNode small = MeasuredNode.among(250, 1);
        MeasuredNode large = MeasuredNode.among(5000, 1);
        small.waitUntilVisible(40);

        MeasuredNode.Cost few = small.waitUntilVisible(40);
        MeasuredNode.Cost many = large.waitUntilVisible(2);

        System.out.printf("A wait costs %s with 250 members, and %s with 5,000%n", few, many);
        assertThat(many.packets()).isLessThan(1.1 * 20 * few.packets());
        assertThat(many.allocatedBytes()).isLessThan(1.2 * 20 * few.allocatedBytes());
        assertThat(many.cpuMicros()).isLessThan(4 * 20 * few.cpuMicros());
    }

    @Test
    void aStartSendsNoMorePacketsInALargerCluster() {
        double few = MeasuredNode.among(1100, 1).waitAsAtStart().packets();
        double many = MeasuredNode.among(3000, 1).waitAsAtStart().packets();

        assertThat(many).isLessThan(1.1 * few);
    }

    /**
     * Compares a node with one among 20 members. The two alternate, and the median counts, because
     * the compiler removes allocations while the test runs.
     */
    private static void assertGrowth(
            MeasuredNode large, Function<MeasuredNode, Cost> operation, double maxBytes, double maxPackets) {
        MeasuredNode small = MeasuredNode.among(20, 1);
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

    private static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
