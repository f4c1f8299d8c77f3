package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/** A machine goes down. Nothing answers at its address. */
class CrashTest {
    @RandomSeeds(5)
    void aCrashedNodeIsDeclaredDeadAndNoOther(long seed) {
        for (int nodes : new int[] {3, 30}) {
            crashOne(nodes, seed, NodeConfig.lan());
            crashOne(nodes, seed, NodeConfig.local());
        }
    }

    private static void crashOne(int nodes, long seed, NodeConfig config) {
        SimCluster cluster = Scenario.formed(
                SimCluster.of(nodes).seed(seed).scenario("crash").config(config).seeds(0, 1, 2));
        cluster.crash(1);
        cluster.runUntil(
                () -> Scenario.everyoneSees(cluster, 1, MemberStatus.DEAD), Scenario.detectionBound(config, nodes));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(2));
        assertThat(cluster.detections().detectionTimes(1)).hasSize(nodes - 1);
        assertThat(Scenario.catalogIds(cluster.node(0))).doesNotContain("stock-1");
        Scenario.assertNoOtherDetected(cluster, 1);
    }

    @RandomSeeds(3)
    @Tag("simulate")
    void halfOfTheNodesCanCrashAtOnce(long seed) {
        SimCluster cluster = Scenario.formed(100, seed, "half crashes");
        for (int i = 1; i < 100; i += 2) {
            cluster.crash(i);
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
        Scenario.assertNoFalseDeaths(cluster);
    }

    @RandomSeeds(20)
    void nineOfTenNodesCanCrashAtOnce(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "nine of ten crash");
        for (int i = 3; i < 30; i++) {
            cluster.crash(i);
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));
        Scenario.assertNoFalseDeaths(cluster);
    }

    @RandomSeeds(3)
    void deadNodesAreForgottenAfterAnHour(long seed) {
        SimCluster cluster = Scenario.formed(5, seed, "forget");
        cluster.crash(3);
        cluster.leave(4);
        cluster.runFor(Duration.ofMinutes(70));
        assertThat(cluster.node(0).members()).hasSize(3);
        assertThat(cluster.node(1).status(3)).isEmpty();
        assertThat(cluster.converged()).isTrue();
    }
}
