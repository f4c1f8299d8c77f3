package io.gossipdiscovery.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.InstanceStatus;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node changes the instances that it serves. */
class MetadataTest {
    @RandomSeeds(3)
    void aChangeReachesAll(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "metadata change");
        cluster.setInstances(17, List.of(Scenario.instance("parcels-1"), Scenario.instance("parcels-2")));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(2));
        assertThat(Scenario.catalogIds(cluster.node(4)))
                .contains("parcels-1", "parcels-2")
                .doesNotContain("prices-17");
    }

    @RandomSeeds(3)
    void metadataThatDoesNotFitAUdpPacketReachesAll(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "large metadata");
        cluster.setInstances(17, Scenario.manyInstances());
        cluster.runUntil(cluster::converged, Duration.ofSeconds(5));
        assertThat(cluster.node(4).catalog().all("parcels")).hasSize(20);
    }

    @RandomSeeds(3)
    void largeMetadataReachesAllDespiteLoss(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "large metadata and loss");
        cluster.network().setQuality(LinkQuality.calm().withLoss(0.2));
        cluster.setInstances(17, Scenario.manyInstances());
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
    }

    @RandomSeeds(3)
    void afterAThousandQuickChangesAllHaveTheLastOne(long seed) {
        SimCluster cluster = Scenario.formed(16, seed, "many changes");
        for (int i = 0; i < 1000; i++) {
            cluster.setInstances(5, List.of(Scenario.instance("parcels-" + i)));
            cluster.runFor(Duration.ofMillis(20));
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(2));
        assertThat(cluster.detections().all()).isEmpty();
        assertThat(Scenario.catalogIds(cluster.node(0))).contains("parcels-999");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 30, 100})
    void aSecondChangeOfLargeMetadataIsAsFastAsTheFirst(int nodes) {
        SimCluster cluster = Scenario.formed(nodes, nodes, "large metadata changes twice");
        cluster.setInstances(3, Scenario.manyInstances());
        Duration first = cluster.runUntil(cluster::converged, Duration.ofSeconds(5));
        cluster.runFor(Duration.ofMillis(100));

        cluster.setInstances(
                3,
                Scenario.manyInstances().stream()
                        .map(instance -> instance.withStatus(InstanceStatus.DRAINING))
                        .toList());

        cluster.runUntil(cluster::converged, first.plusMillis(20));
    }
}
