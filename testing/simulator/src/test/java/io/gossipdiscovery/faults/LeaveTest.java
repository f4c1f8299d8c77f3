package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node leaves the cluster as intended. */
class LeaveTest {
    @RandomSeeds(5)
    void allSeeALeavingNodeAsLeftWithinHalfASecond(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "leave");
        cluster.leave(4);
        awaitLeft(cluster, Duration.ofMillis(500));
        cluster.runUntil(() -> !cluster.node(4).isAlive(), Duration.ofSeconds(2));
        cluster.runFor(Duration.ofSeconds(30));
        assertThat(cluster.detections().all()).allMatch(d -> d.status() == MemberStatus.LEFT);
        assertThat(cluster.converged()).isTrue();
        assertThat(Scenario.catalogIds(cluster.node(0))).doesNotContain("stock-4");
    }

    /** With this seed, gossip alone would miss one node. */
    @Test
    void theLeaveMessageMissesNobody() {
        allSeeALeavingNodeAsLeftWithinHalfASecond(53233485);
    }

    @RandomSeeds(5)
    @Tag("simulate")
    void theLeaveMessageReachesAHundredNodesDirectly(long seed) {
        SimCluster cluster = Scenario.formed(100, seed, "leave");
        cluster.leave(4);
        awaitLeft(cluster, Duration.ofMillis(250));
    }

    /**
     * Any number of packets to one node can be lost, so the guarantee is only that all nodes agree
     * in the end. A leave must not take longer to spread than a crash takes to be noticed.
     */
    @RandomSeeds(5)
    @Tag("simulate")
    void theLeaveMessageReachesAHundredNodesDespiteLoss(long seed) {
        for (double loss : new double[] {0.1, 0.2}) {
            SimCluster cluster = Scenario.formed(100, seed, "leave with loss");
            cluster.network().setQuality(LinkQuality.calm().withLoss(loss));
            cluster.leave(4);
            awaitLeft(cluster, Scenario.detectionBound(cluster.node(4).config(), 100));
        }
    }

    /** With this seed, both direct messages and the first gossip to one node are lost. */
    @Test
    @Tag("simulate")
    void aNodeThatMissesTheLeaveMessageLearnsOfItLater() {
        theLeaveMessageReachesAHundredNodesDespiteLoss(29);
    }

    @RandomSeeds(3)
    @Tag("simulate")
    @Tag("release")
    void theLeaveMessageReachesMoreNodesThanAreToldDirectly(long seed) {
        SimCluster cluster = Scenario.formed(400, seed, "leave");
        cluster.leave(4);
        awaitLeft(cluster, Duration.ofSeconds(3));
    }

    private static void awaitLeft(SimCluster cluster, Duration limit) {
        cluster.runUntil(() -> Scenario.everyoneSees(cluster, 4, MemberStatus.LEFT), limit);
    }

    @RandomSeeds(3)
    void ifTheLeaveMessageIsLostTheNodeIsDeclaredDead(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "lost leave message");
        cluster.network().mute(4);
        cluster.leave(4);
        Duration bound = Scenario.detectionBound(cluster.node(4).config(), 30);
        cluster.runUntil(cluster::converged, bound);
        Scenario.assertNoOtherDetected(cluster, 4);
    }

    @RandomSeeds(5)
    void aNodeCanReturnRightAfterItLeft(long seed) {
        SimCluster cluster = Scenario.formed(10, seed, "leave and return");
        for (int i = 0; i < 20; i++) {
            cluster.leave(4);
            cluster.runUntil(() -> !cluster.node(4).isAlive(), Duration.ofSeconds(2));
            cluster.start(4);
            cluster.runFor(Duration.ofMillis(50 + i * seed % 200));
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(3));
        assertThat(cluster.detections().all()).allMatch(d -> d.status() == MemberStatus.LEFT);
    }
}
