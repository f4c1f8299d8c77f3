package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimSetup;
import io.gossipdiscovery.sim.runtime.RandomSeeds;

import org.junit.jupiter.api.Tag;

import java.time.Duration;
import java.util.SplittableRandom;

/**
 * Publishes events in many small clusters with random faults. The simulator fails if a node gets an
 * event twice or in the wrong order, or a question twice.
 */
@Tag("slow")
class EventSwarmTest {
    /** {@code -Dsim.events=10000} runs more of them. */
    @RandomSeeds(value = 300, fresh = 20, countProperty = "sim.events")
    void aNodeThatMissesAnEventIsTold(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SimSetup setup =
                SimCluster.of(random.nextInt(2, 9))
                        .seed(seed)
                        .scenario("events and random faults")
                        .seeds(0, 1);
        SimCluster cluster = setup.build();
        cluster.startAll();
        int seconds = random.nextInt(10, 61);
        publishAtRandomTimes(cluster, seconds, random);
        RandomFaults faults = new RandomFaults(cluster, seed);
        faults.runFor(Duration.ofSeconds(seconds));
        faults.stop();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));
        cluster.runFor(Duration.ofSeconds(10));
        assertThat(cluster.silentGaps()).as("seed %d", seed).isEmpty();
    }

    /**
     * Publishes single events and bursts, most of them small. Some publishers then leave or ask.
     */
    private static void publishAtRandomTimes(
            SimCluster cluster, int seconds, SplittableRandom random) {
        int moments = random.nextInt(1, 30);
        for (int i = 0; i < moments; i++) {
            int node = random.nextInt(cluster.size());
            int events = random.nextInt(4) == 0 ? random.nextInt(1, 100) : 1;
            int bytes = random.nextInt(8) == 0 ? random.nextInt(65_536) : random.nextInt(300);
            int next = random.nextInt(8);
            cluster.in(
                    Duration.ofMillis(random.nextInt(seconds * 1000)),
                    () -> {
                        if (!cluster.node(node).isRunning() || cluster.node(node).isLeaving()) {
                            return;
                        }
                        for (int n = 0; n < events; n++) {
                            cluster.publish(node, "test", new byte[bytes]);
                        }
                        if (next == 0 && node > 1) {
                            cluster.leave(node);
                        } else if (next == 1) {
                            cluster.ask(node, new byte[bytes], Duration.ofSeconds(20));
                        }
                    });
        }
    }
}
