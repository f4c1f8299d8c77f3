package io.gossipdiscovery.network;

import static io.gossipdiscovery.network.TestCluster.NODES;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The network loses packets or separates the cluster into halves. */
@RequiresNamespaces
@Tag("network")
class NetworkFaultIT {
    private static final Duration TIME = Duration.ofSeconds(20);

    @RegisterExtension
    final TestCluster cluster = new TestCluster();

    @Test
    void heavyPacketLossKillsNobody() {
        packetLossKillsNobody(30);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 20})
    @Tag("release")
    void packetLossKillsNobody(int percent) {
        cluster.faults().dropPercent(percent);
        cluster.pauseWithFaults(TIME);
        cluster.assertNobodyDeclaredDead();
        cluster.clearFaults();
    }

    @Test
    @Tag("release")
    void separatedHalvesContinueAndMergeAgain() {
        RealCluster nodes = cluster.nodes();
        List<Integer> half = RealCluster.nodes(1, NODES / 2);
        List<Integer> otherHalf = nodes.others(half);
        cluster.faults().separate(half, otherHalf);
        RealCluster.await(
                "each half has removed the other",
                () -> nodes.log().areSeparated(half, otherHalf),
                () -> "some nodes still know the other half");
        nodes.awaitAllAlive(half);
        nodes.awaitAllAlive(otherHalf);
        cluster.pauseWithFaults(TIME);

        cluster.clearFaults();
        cluster.assertNoNodeDeclaredAMemberDeadTwice();
    }
}
