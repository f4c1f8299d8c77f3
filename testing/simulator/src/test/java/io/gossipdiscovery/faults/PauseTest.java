package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.model.NodeId;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;

/** A process does not run for a while. Its machine still accepts connections. */
class PauseTest {
    @RandomSeeds(5)
    void aNodeThatWasPausedForUpTo25SecondsIsNotRemoved(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "pause");
        NodeId before = cluster.node(5).id();
        cluster.pause(5);
        cluster.runFor(Duration.ofSeconds(5 + 5 * (seed % 5)));
        cluster.resume(5);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(1));
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(cluster.converged()).isTrue();
        assertThat(cluster.node(5).id()).isEqualTo(before);
        Scenario.assertNoOtherDetected(cluster, 5);
        Scenario.assertNoDeaths(cluster);
    }

    @RandomSeeds(5)
    void shortPausesRemoveNobody(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "short pauses");
        for (int i = 0; i < 10; i++) {
            cluster.pause(i);
            cluster.runFor(Duration.ofMillis(1500));
            cluster.resume(i);
            cluster.runFor(Duration.ofSeconds(2));
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(5));
        Scenario.assertNoDeaths(cluster);
    }

    @RandomSeeds(3)
    void afterALongPauseANodeReturnsWithinTwoSeconds(long seed) {
        SimCluster cluster = Scenario.formed(16, seed, "long pause");
        cluster.pause(7);
        cluster.runFor(Duration.ofSeconds(90));
        assertThat(Scenario.everyoneSees(cluster, 7, MemberStatus.DEAD)).isTrue();
        cluster.resume(7);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(2));
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(cluster.converged()).isTrue();
        assertThat(Scenario.catalogIds(cluster.node(0))).contains("stock-7");
        Scenario.assertNoOtherDetected(cluster, 7);
    }

    @RandomSeeds(3)
    void nodesThatWerePausedTogetherDeclareNobodyDead(long seed) {
        SimCluster cluster = Scenario.formed(16, seed, "suspended host");
        for (int i = 8; i < 12; i++) {
            cluster.pause(i);
        }
        cluster.runFor(Duration.ofSeconds(60));
        for (int i = 8; i < 12; i++) {
            cluster.resume(i);
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(5));
        cluster.runFor(Duration.ofSeconds(20));
        Scenario.assertNoFalseDeaths(cluster);
    }

    @RandomSeeds(3)
    void aNodeWithLittleCpuTimeDeclaresNobodyDead(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "little CPU time");
        stutter(cluster, 5, Duration.ofMillis(900), 60);
        cluster.runFor(Duration.ofSeconds(60));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(10));
        assertThat(cluster.detections().all()).noneMatch(d -> d.node() == 5 && d.status() == MemberStatus.DEAD);
        Scenario.assertNoFalseDeaths(cluster);
    }

    /** The experiment of the Lifeguard paper on a small scale. */
    @RandomSeeds(3)
    void aQuarterOfTheNodesCanHaveLittleCpuTime(long seed) {
        SimCluster cluster = Scenario.formed(32, seed, "slow nodes");
        for (int i = 8; i < 16; i++) {
            stutter(cluster, i, Duration.ofSeconds(8), 8);
        }
        cluster.runFor(Duration.ofSeconds(66));
        Scenario.assertNoDeaths(cluster);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
    }

    /** Pauses a node again and again. It runs for 100 ms in between. */
    private static void stutter(SimCluster cluster, int node, Duration pause, int times) {
        for (int i = 0; i < times; i++) {
            Duration start = pause.plusMillis(100).multipliedBy(i);
            cluster.in(start, () -> cluster.pause(node));
            cluster.in(start.plus(pause), () -> cluster.resume(node));
        }
    }
}
