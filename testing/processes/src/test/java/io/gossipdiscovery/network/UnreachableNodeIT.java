package io.gossipdiscovery.network;

import static io.gossipdiscovery.network.TestCluster.FAULTY;

import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The network of one node is broken, completely or in part. */
@RequiresNamespaces
@Tag("network")
class UnreachableNodeIT {
    private static final Duration TIME = Duration.ofSeconds(20);

    /** Without packet loss, no probe would need TCP. */
    private static final int LOSS_PERCENT = 15;

    @RegisterExtension
    final TestCluster cluster = new TestCluster();

    @Test
    void aDisconnectedNodeIsRemovedOnceAndReturns() {
        isRemovedOnceAndReturns(cluster.faults()::disconnect);
    }

    @Test
    @Tag("release")
    void aNodeThatReceivesNothingIsRemovedOnceAndReturns() {
        isRemovedOnceAndReturns(cluster.faults()::dropInbound);
    }

    @Test
    @Tag("release")
    void aNodeThatCannotSendIsRemovedOnceAndReturns() {
        isRemovedOnceAndReturns(cluster.faults()::dropOutbound);
    }

    private void isRemovedOnceAndReturns(IntConsumer fault) {
        long generation = cluster.generationOfFaultyNode();
        fault.accept(FAULTY);
        cluster.nodes().awaitRemoved(FAULTY, generation);
        cluster.pauseWithFaults(TIME);
        cluster.clearFaults();
        cluster.assertOnlyFaultyNodeDeclaredDead();
        cluster.assertNoNodeDeclaredAMemberDeadTwice();
    }

    @Test
    void aNodeWithoutUdpStaysAlive() {
        cluster.faults().dropUdp(FAULTY);
        nobodyIsDeclaredDead();
    }

    @Test
    void aNodeWithoutTcpStaysAliveDespitePacketLoss() {
        cluster.faults().dropTcp(FAULTY);
        cluster.faults().dropPercent(LOSS_PERCENT);
        nobodyIsDeclaredDead();
    }

    @Test
    void aNodeBehindAFirewallThatRefusesTcpStaysAliveDespitePacketLoss() {
        cluster.faults().refuseTcp(FAULTY);
        cluster.faults().dropPercent(LOSS_PERCENT);
        nobodyIsDeclaredDead();
    }

    @Test
    void aNodeThatRefusesOnlyOneOtherNodeStaysAlive() {
        cluster.faults().refuseTcpAndDropUdp(1, FAULTY);
        // Without this, indirect probes over UDP succeed, and node 1 never tries TCP.
        cluster.faults().dropUdp(FAULTY);
        nobodyIsDeclaredDead();
    }

    @Test
    @Tag("release")
    void twoNodesThatCannotReachEachOtherStayAlive() {
        cluster.faults().separate(List.of(1), List.of(FAULTY));
        nobodyIsDeclaredDead();
    }

    private void nobodyIsDeclaredDead() {
        cluster.pauseWithFaults(TIME);
        cluster.assertNobodyDeclaredDead();
        cluster.clearFaults();
    }
}
