package io.gossipdiscovery.scenarios;

import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.scenarios.Scenario.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.Traffic;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Nodes have different views and make them equal. */
class SyncTest {
    @RandomSeeds(5)
    void aNodeThatMissedAnUpdateGetsItWithinThreeSeconds(long seed) {
        SimCluster cluster = Scenario.formed(32, seed, "missed update");
        missAnUpdate(cluster, 7, 3);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(3));
    }

    /** Everything that a node knows would be about 40 KB. */
    @RandomSeeds(2)
    @Tag("simulate")
    void aSyncCostsOnlyWhatDiffers(long seed) {
        int nodes = 300;
        // With slow probes, nobody suspects the deaf node. Its refutation would count as traffic.
        NodeConfig slow =
                NodeConfig.lan().with(PROBE_INTERVAL, Duration.ofSeconds(3)).with(PROBE_TIMEOUT, Duration.ofSeconds(1));
        SimCluster cluster = Scenario.formed(SimCluster.of(nodes)
                .seed(seed)
                .scenario("one difference")
                .seeds(0, 1, 2)
                .config(slow));
        cluster.runFor(Duration.ofSeconds(10)); // until the new nodes stop pinging their seed

        missAnUpdate(cluster, 7, 3);
        List<Traffic> before = traffic(cluster);
        cluster.checkNow(7, 0);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(3));
        List<Traffic> after = traffic(cluster);
        for (int i = 0; i < nodes; i++) {
            assertThat(after.get(i).since(before.get(i)).bytes()).isLessThan(8_000);
        }
    }

    private static List<Traffic> traffic(SimCluster cluster) {
        return IntStream.range(0, cluster.size())
                .mapToObj(i -> cluster.node(i).traffic())
                .toList();
    }

    /** A node changes its instances while another one receives nothing. */
    private static void missAnUpdate(SimCluster cluster, int missing, int owner) {
        cluster.network().deafen(missing);
        cluster.setInstances(owner, List.of(Scenario.instance("parcels-" + owner)));
        cluster.runFor(Duration.ofMillis(1300));
        cluster.network().heal();
        assertThat(cluster.converged()).isFalse();
    }

    @RandomSeeds(3)
    void aNodeCanJoinByUdpOrTcpAlone(long seed) {
        for (TransportKind blocked : TransportKind.values()) {
            int joining = 29;
            SimCluster cluster = SimCluster.of(30)
                    .seed(seed)
                    .scenario(blocked + " blocked")
                    .seeds(0, 1, 2)
                    .build();
            for (int i : range(0, joining)) {
                cluster.start(i);
                cluster.network().block(blocked, i, joining);
                cluster.network().block(blocked, joining, i);
            }
            cluster.runUntil(() -> cluster.converged(range(0, joining)), Duration.ofSeconds(10));
            cluster.start(joining);
            cluster.runUntil(() -> hasJoined(cluster, joining), Duration.ofSeconds(20));
        }
    }

    /** Whether a node knows all others, and they know it. */
    private static boolean hasJoined(SimCluster cluster, int node) {
        return cluster.node(node).members().size() == cluster.size()
                && IntStream.range(0, cluster.size())
                        .allMatch(i -> cluster.node(i).status(node).isPresent());
    }
}
