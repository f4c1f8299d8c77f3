package io.gossipdiscovery.scenarios;

import static io.gossipdiscovery.internal.config.Setting.DISSEMINATION_MODE;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.config.DisseminationMode;
import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Push, pull and push-pull. */
@Tag("simulate")
class DisseminationModeTest {
    private static final int NODES = 64;

    @RandomSeeds(3)
    void eachModeSpreadsChangesAndCrashes(long seed) {
        for (DisseminationMode mode : DisseminationMode.values()) {
            SimCluster cluster = formed(mode, seed);
            Duration limit = Duration.ofMillis(mode == DisseminationMode.PULL ? 15_000 : 500);
            changeInstances(cluster, limit);
            cluster.crash(7);
            cluster.runUntil(() -> Scenario.everyoneSees(cluster, 7, MemberStatus.DEAD), Duration.ofSeconds(20));
            Scenario.assertNoOtherDetected(cluster, 7);
        }
    }

    @RandomSeeds(3)
    void withoutNewsEachModeSendsOnlyProbes(long seed) {
        for (DisseminationMode mode : DisseminationMode.values()) {
            SimCluster cluster = formed(mode, seed);
            cluster.runFor(Duration.ofSeconds(10));
            long before = Scenario.traffic(cluster).udpPackets();
            cluster.runFor(Duration.ofSeconds(30));
            assertThat(Scenario.traffic(cluster).udpPackets() - before)
                    .as("one ping and one ack for each node and second")
                    .isBetween(2L * NODES * 29, 2L * NODES * 31);
        }
    }

    @RandomSeeds(3)
    void eachModeSpreadsChangesDespiteLoss(long seed) {
        for (DisseminationMode mode : DisseminationMode.values()) {
            SimCluster cluster = formed(mode, seed);
            cluster.network().setQuality(LinkQuality.calm().withLoss(0.25));
            for (int i = 0; i < 10; i++) {
                changeInstances(cluster, Duration.ofSeconds(15));
                cluster.runFor(Duration.ofSeconds(2));
            }
            Scenario.assertNoFalseDeaths(cluster);
        }
    }

    /** Changes the instances of a node and waits until all others know them. */
    private static void changeInstances(SimCluster cluster, Duration limit) {
        long version = cluster.node(3).metadataVersion(3) + 1;
        cluster.setInstances(3, List.of(Scenario.instance("parcels-" + version)));
        cluster.runUntil(
                () -> {
                    for (int i = 0; i < NODES; i++) {
                        if (cluster.node(i).metadataVersion(3) < version) {
                            return false;
                        }
                    }
                    return true;
                },
                limit);
    }

    private static SimCluster formed(DisseminationMode mode, long seed) {
        NodeConfig lan = NodeConfig.lan();
        return Scenario.formed(SimCluster.of(NODES)
                .seed(seed)
                .scenario(mode.toString())
                .config(lan.with(DISSEMINATION_MODE, mode))
                .seeds(0, 1, 2));
    }
}
