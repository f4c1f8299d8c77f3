package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;

/** A process ends, and a new one starts at its address. */
class RestartTest {
    @RandomSeeds(5)
    void aRestartedNodeReplacesTheOldProcess(long seed) {
        for (int millis : new int[] {100, 1_000, 10_000}) {
            for (boolean isKilled : new boolean[] {false, true}) {
                SimCluster cluster = Scenario.formed(30, seed, "restart after " + millis + " ms");
                if (isKilled) {
                    cluster.kill(7);
                } else {
                    cluster.crash(7);
                }
                cluster.runFor(Duration.ofMillis(millis));
                cluster.start(7, List.of(Scenario.instance("parcels-new")));
                cluster.runUntil(cluster::converged, Duration.ofSeconds(3));
                for (int i = 0; i < 30; i++) {
                    assertThat(Scenario.catalogIds(cluster.node(i)))
                            .contains("parcels-new")
                            .doesNotContain("stock-7");
                }
                Scenario.assertNoOtherDetected(cluster, 7);
                Scenario.assertNoFalseDeaths(cluster);
            }
        }
    }

    @RandomSeeds(5)
    void aNodeCanRestartWithAnEarlierClock(long seed) {
        SimCluster cluster = Scenario.formed(10, seed, "earlier clock");
        long before = cluster.node(7).id().generation();
        cluster.crash(7);
        cluster.start(7, before - 500);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(10));
        assertThat(cluster.node(7).id().generation()).isGreaterThan(before);
    }

    @RandomSeeds(3)
    void aRollingRestartRemovesNobodyElse(long seed) {
        SimCluster cluster = Scenario.formed(20, seed, "rolling restart");
        for (int i = 0; i < 20; i++) {
            cluster.leave(i);
            cluster.runFor(Duration.ofSeconds(1));
            cluster.start(i);
            cluster.runFor(Duration.ofSeconds(1));
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(5));
        assertThat(cluster.detections().all()).allMatch(d -> d.status() == MemberStatus.LEFT);
    }

    @RandomSeeds(3)
    void allSeedsCanRestart(long seed) {
        SimCluster cluster = Scenario.formed(16, seed, "all seeds restart");
        for (int i = 0; i < 3; i++) {
            cluster.crash(i);
        }
        cluster.runFor(Duration.ofSeconds(30));
        for (int i = 0; i < 3; i++) {
            cluster.start(i);
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(5));
        Scenario.assertNoFalseDeaths(cluster);
    }
}
