package io.gossipdiscovery.scenarios;

import static io.gossipdiscovery.internal.config.Setting.PROBE_INTERVAL;
import static io.gossipdiscovery.internal.config.Setting.PROBE_TIMEOUT;
import static io.gossipdiscovery.scenarios.Scenario.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;

/** Nodes start and find each other through their seeds. */
@Tag("simulate")
class FormationTest {
    @RandomSeeds(5)
    void threeNodesFindEachOther(long seed) {
        form(3, seed, Duration.ofSeconds(2));
    }

    @RandomSeeds(5)
    void thirtyNodesFindEachOther(long seed) {
        form(30, seed, Duration.ofSeconds(3));
    }

    @RandomSeeds(2)
    void twoHundredNodesFindEachOther(long seed) {
        form(200, seed, Duration.ofSeconds(6));
    }

    /** The rumors about one member have about 100 bytes. Gossip would send each a dozen times. */
    @RandomSeeds(2)
    void nodesThatStartTogetherReceiveEachMemberOnlyAFewTimes(long seed) {
        int nodes = 200;
        SimCluster cluster =
                SimCluster.of(nodes).seed(seed).scenario("many start").seeds(0).build();
        for (int node : range(0, nodes)) {
            cluster.in(Duration.ofMillis(5L * node), () -> cluster.start(node));
        }
        cluster.runFor(Duration.ofSeconds(1));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(4));
        assertThat(Scenario.traffic(cluster).bytes() / nodes / nodes).isLessThan(250);
    }

    @RandomSeeds(5)
    void busyNodesThatStartTogetherNeitherWaitLongNorFloodTheSeed(long seed) {
        SimCluster cluster = startFiftyBusyNodes(seed, Duration.ofMillis(1));

        cluster.runUntil(cluster::converged, Duration.ofMillis(800));

        assertThat(Scenario.traffic(cluster).udpPackets()).isLessThan(50 * 21);
    }

    /** A node needs two syncs. Each lifeline to a neighbour that is soon replaced would add two packets. */
    @RandomSeeds(5)
    void nodesOpenFewConnectionsWhileTheirMemberListsAreIncomplete(long seed) {
        SimCluster cluster = startFiftyBusyNodes(seed, Duration.ofMillis(3));

        cluster.runUntil(cluster::converged, Duration.ofSeconds(5));

        assertThat(Scenario.traffic(cluster).tcpPackets()).isLessThan(50 * 7);
    }

    @RandomSeeds(5)
    void lifelinesDetectAKillSoonAfterBusyNodesHaveStarted(long seed) {
        SimCluster cluster = startFiftyBusyNodes(seed, Duration.ofMillis(1));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(5));
        cluster.runFor(Duration.ofMillis(1500));

        cluster.kill(49);

        cluster.runUntil(cluster::converged, Duration.ofMillis(500));
    }

    /** A cold JVM takes milliseconds for each step of work, so its timers are late and the seed falls behind. */
    private static SimCluster startFiftyBusyNodes(long seed, Duration step) {
        SimCluster cluster =
                SimCluster.of(50).seed(seed).scenario("cold start").seeds(0).build();
        for (int node : range(0, 50)) {
            cluster.in(Duration.ofMillis(10L * node), () -> {
                cluster.start(node);
                cluster.limitCpu(node, step);
            });
        }
        cluster.runFor(Duration.ofMillis(500));
        return cluster;
    }

    @RandomSeeds(5)
    void aCrashIsNoticedRightAfterManyNodesHaveStarted(long seed) {
        SimCluster cluster =
                SimCluster.of(50).seed(seed).scenario("early crash").seeds(0).build();
        cluster.startAll();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(3));
        cluster.crash(7);
        cluster.runUntil(cluster::converged, Scenario.detectionBound(NodeConfig.lan(), 50));
        Scenario.assertNoOtherDetected(cluster, 7);
    }

    private static void form(int nodes, long seed, Duration limit) {
        SimCluster cluster = SimCluster.of(nodes)
                .seed(seed)
                .scenario("formation")
                .seeds(0, 1, 2)
                .build();
        cluster.startAll();
        cluster.runUntil(cluster::converged, limit);
        TreeSet<String> all = new TreeSet<>();
        for (int i = 0; i < nodes; i++) {
            all.add(List.of("orders", "stock", "prices").get(i % 3) + "-" + i);
        }
        for (int i = 0; i < nodes; i++) {
            assertThat(Scenario.catalogIds(cluster.node(i))).isEqualTo(all);
        }
        cluster.runFor(Duration.ofSeconds(5));
        assertThat(cluster.detections().all()).isEmpty();
    }

    @RandomSeeds(5)
    void allNodesCanBeSeeds(long seed) {
        SimCluster cluster = SimCluster.of(20)
                .seed(seed)
                .scenario("all are seeds")
                .seeds(range(0, 20))
                .build();
        for (int i = 0; i < 20; i++) {
            int node = Math.floorMod(i * 7 + seed, 20);
            cluster.in(Duration.ofMillis(i * seed % 1000), () -> cluster.start(node));
        }
        cluster.runFor(Duration.ofSeconds(1));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(4));
    }

    @RandomSeeds(3)
    void aSingleNodeServesItsOwnInstances(long seed) {
        SimCluster cluster =
                SimCluster.of(3).seed(seed).scenario("alone").seeds(0, 1, 2).build();
        cluster.start(1);
        cluster.runFor(Duration.ofSeconds(30));
        assertThat(cluster.converged()).isTrue();
        assertThat(Scenario.catalogIds(cluster.node(1))).containsExactly("stock-1");
        assertThat(cluster.node(1).localHealth()).isZero();
    }

    @RandomSeeds(3)
    void theSeedCanStartLast(long seed) {
        SimCluster cluster =
                SimCluster.of(5).seed(seed).scenario("late seed").seeds(0).build();
        for (int i = 1; i < 5; i++) {
            cluster.start(i);
        }
        cluster.runFor(Duration.ofMinutes(2));
        cluster.start(0);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(4));
    }

    @RandomSeeds(3)
    void aSeedCanCrashWhileOthersJoin(long seed) {
        SimCluster cluster = SimCluster.of(40)
                .seed(seed)
                .scenario("seed crashes")
                .seeds(0, 1, 2)
                .build();
        cluster.startAll();
        cluster.runFor(Duration.ofMillis(5));
        cluster.crash(0);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
        Scenario.assertNoFalseDeaths(cluster);
    }

    @RandomSeeds(3)
    void theNodeItselfDuplicatesAndMissingNodesCanBeAmongTheSeeds(long seed) {
        SimCluster cluster = SimCluster.of(9)
                .seed(seed)
                .scenario("strange seeds")
                .seeds(node -> new int[] {node, 1, 1, 8, 8, 2})
                .build();
        for (int i = 0; i < 8; i++) {
            cluster.start(i);
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
        cluster.runFor(Duration.ofMinutes(1));
        assertThat(cluster.detections().all()).isEmpty();
    }

    @RandomSeeds(3)
    void twoClustersMergeThroughACommonSeed(long seed) {
        int common = 20;
        SimCluster cluster = SimCluster.of(21)
                .seed(seed)
                .scenario("two clusters merge")
                .seeds(i -> i < 10 ? new int[] {0, common} : new int[] {10, common})
                .build();
        for (int i = 0; i < common; i++) {
            cluster.start(i);
        }
        cluster.runFor(Duration.ofSeconds(30));
        assertThat(cluster.converged(range(0, 10))).isTrue();
        assertThat(cluster.converged(range(10, 20))).isTrue();
        cluster.start(common);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(10));
        assertThat(cluster.detections().all()).isEmpty();
    }

    @RandomSeeds(3)
    void clustersWithDifferentNamesDoNotMerge(long seed) {
        NodeConfig blue = NodeConfig.lan().cluster("blue");
        NodeConfig green = NodeConfig.lan().cluster("green");
        SimCluster cluster = SimCluster.of(10)
                .seed(seed)
                .scenario("two names")
                .config(i -> i < 5 ? blue : green)
                .seeds(0, 5)
                .build();
        cluster.startAll();
        cluster.runFor(Duration.ofSeconds(60));
        assertThat(cluster.converged(range(0, 5))).isTrue();
        assertThat(cluster.converged(range(5, 10))).isTrue();
        assertThat(cluster.node(0).rejections()).isPositive();
        assertThat(cluster.detections().all()).isEmpty();
    }

    @RandomSeeds(3)
    void nodesCanHaveDifferentIntervalsAndTimeouts(long seed) {
        NodeConfig quick = NodeConfig.local();
        NodeConfig probe = NodeConfig.lan()
                .with(PROBE_INTERVAL, Duration.ofSeconds(3))
                .with(PROBE_TIMEOUT, Duration.ofMillis(500));
        NodeConfig slow = probe;
        SimCluster cluster = Scenario.formed(SimCluster.of(12)
                .seed(seed)
                .scenario("different settings")
                .config(node -> node % 2 == 0 ? quick : slow)
                .seeds(0, 1, 2));
        cluster.runFor(Duration.ofMinutes(2));
        assertThat(cluster.detections().all()).isEmpty();
        cluster.crash(7);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(40));
        Scenario.assertNoOtherDetected(cluster, 7);
    }
}
