package io.gossipdiscovery.faults;

import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimSetup;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;

/**
 * Runs many small clusters with random faults. Each run uses other kinds of faults. Every other one
 * encrypts its packets.
 */
@Tag("simulate")
class SwarmTest {
    /** {@code -Dsim.swarm=10000} runs more of them. */
    @RandomSeeds(value = 500, countProperty = "sim.swarm")
    void afterRandomFaultsAllNodesAgree(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SimSetup setup = SimCluster.of(random.nextInt(3, 17))
                .seed(seed)
                .scenario("random faults")
                .seeds(0, 1)
                .liveCatalogs();
        SimCluster cluster = (seed % 2 == 0 ? setup.encrypted() : setup).build();
        cluster.startAll();
        RandomFaults faults = new RandomFaults(cluster, seed);
        faults.runFor(Duration.ofSeconds(random.nextInt(60, 121)));
        faults.stop();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));
        Scenario.assertNoFalseDeaths(cluster);
    }
}
