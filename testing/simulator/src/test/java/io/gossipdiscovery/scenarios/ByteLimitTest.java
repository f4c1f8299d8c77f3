package io.gossipdiscovery.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.config.Setting;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimSetup;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** There is more news than nodes may send at once. */
@Tag("simulate")
class ByteLimitTest {
    /** A quarter of the default. */
    private static final int BYTES_PER_SECOND = 64_000;

    @RandomSeeds(2)
    void twoHundredNodesCanJoinAtOnce(long seed) {
        SimCluster cluster = setup(200, BYTES_PER_SECOND, seed, "mass join").build();
        cluster.startAll();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(30));
        Scenario.assertNoFalseDeaths(cluster);
    }

    @RandomSeeds(2)
    void halfOfTheNodesCanCrash(long seed) {
        SimCluster cluster = Scenario.formed(setup(200, BYTES_PER_SECOND, seed, "half crashes"));
        for (int i = 1; i < 200; i += 2) {
            cluster.crash(i);
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(30));
        Scenario.assertNoFalseDeaths(cluster);
    }

    @Tag("release")
    @RandomSeeds(2)
    void aCrashIsNoticedInTimeDuringManyChanges(long seed) {
        long unlimited = crashDuringChanges(Integer.MAX_VALUE, seed);
        assertThat(crashDuringChanges(BYTES_PER_SECOND, seed)).isLessThan(unlimited);
    }

    /** Returns the highest number of bytes that a node sent in a second. */
    private static long crashDuringChanges(int bytesPerSecond, long seed) {
        int crashing = 99;
        SimCluster cluster = Scenario.formed(setup(100, bytesPerSecond, seed, "crash during changes"));
        for (int i = 0; i < 200; i++) {
            String suffix = "-" + i;
            cluster.in(Duration.ofMillis(100L * i), () -> changeThirty(cluster, suffix));
        }
        long maxBytes = maxBytesPerSecond(cluster, 5);
        cluster.crash(crashing);
        Duration bound = Scenario.detectionBound(cluster.node(0).config(), 100);
        maxBytes = Math.max(maxBytes, maxBytesPerSecond(cluster, (int) bound.toSeconds()));
        assertThat(Scenario.everyoneSees(cluster, crashing, MemberStatus.DEAD)).isTrue();
        cluster.runFor(Duration.ofSeconds(20));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(5));
        Scenario.assertNoOtherDetected(cluster, crashing);
        return maxBytes;
    }

    private static void changeThirty(SimCluster cluster, String suffix) {
        for (int node = 0; node < 30; node++) {
            cluster.setInstances(node, List.of(Scenario.instance("parcels-" + node + suffix)));
        }
    }

    private static long maxBytesPerSecond(SimCluster cluster, int seconds) {
        long max = 0;
        for (int second = 0; second < seconds; second++) {
            long[] before = new long[cluster.size()];
            for (int i = 0; i < before.length; i++) {
                before[i] = cluster.node(i).traffic().bytes();
            }
            cluster.runFor(Duration.ofSeconds(1));
            for (int i = 0; i < before.length; i++) {
                max = Math.max(max, cluster.node(i).traffic().bytes() - before[i]);
            }
        }
        return max;
    }

    private static SimSetup setup(int nodes, int bytesPerSecond, long seed, String scenario) {
        NodeConfig lan = NodeConfig.lan();
        return SimCluster.of(nodes)
                .seed(seed)
                .scenario(scenario)
                .config(lan.with(Setting.BYTES_PER_SECOND, bytesPerSecond))
                .seeds(0, 1, 2);
    }
}
