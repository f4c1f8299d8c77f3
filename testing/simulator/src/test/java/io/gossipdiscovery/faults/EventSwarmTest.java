package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.SimSetup;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Publishes events in many small clusters with random faults. The simulator fails if a node gets an
 * event twice or in the wrong order, or a query twice.
 */
@Tag("simulate")
class EventSwarmTest {
    /** {@code -Dsim.events=10000} runs more of them. */
    @RandomSeeds(value = 300, countProperty = "sim.events")
    void aNodeThatMissesAnEventIsTold(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SimSetup setup = SimCluster.of(random.nextInt(2, 9))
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
     * One node is out of touch until the others have declared it dead. They publish, and then all
     * of them restart, so that no witness of the events is left when it returns.
     */
    @RandomSeeds(value = 100, countProperty = "sim.events")
    void aNodeThatWasAwayIsToldAlthoughNoWitnessIsLeft(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int away = random.nextInt(1, 7);
        SimCluster cluster = Scenario.formed(
                SimCluster.of(away + 1).seed(seed).scenario("no witness").seeds(0, 1));
        switch (random.nextInt(5)) {
            case 0 -> cluster.pause(away);
            case 1 -> cluster.sleep(away);
            case 2 -> cluster.network().deafen(away);
            case 3 -> cluster.network().mute(away);
            default -> cluster.network().isolate(away);
        }
        cluster.runFor(Duration.ofSeconds(random.nextInt(10) == 0 ? 4_000 : random.nextInt(40, 400)));
        cluster.publish(random.nextInt(away), "test", new byte[10]);
        boolean isRolling = random.nextBoolean();
        for (int node = 0; node < away; node++) {
            cluster.leave(node);
            if (isRolling) {
                cluster.runFor(Duration.ofSeconds(5));
                cluster.start(node);
                cluster.runFor(Duration.ofSeconds(2));
            }
        }
        if (!isRolling) {
            cluster.runFor(Duration.ofSeconds(5));
            IntStream.range(0, away).forEach(cluster::start);
        }
        cluster.runFor(Duration.ofMillis(random.nextInt(10_000)));
        int earlierReports = cluster.node(away).events().lostCount();

        cluster.network().heal();
        if (!cluster.node(away).isRunning()) {
            cluster.resume(away);
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));
        cluster.runFor(Duration.ofSeconds(2));

        assertThat(cluster.silentGaps()).as("seed %d", seed).isEmpty();
        assertThat(cluster.node(away).events().lostCount()).as("seed %d", seed).isGreaterThan(earlierReports);
    }

    /**
     * While a minority is cut off, the others publish and are replaced by nodes at new addresses,
     * as in a rollout on Kubernetes. The minority then learns of many new members at once.
     */
    @RandomSeeds(value = 100, countProperty = "sim.events")
    void aMinorityIsToldAlthoughTheMajorityWasReplaced(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int minority = random.nextInt(2, 5);
        int firstNew = 2 * minority + random.nextInt(4);
        int size = firstNew + random.nextInt(1, 8);
        SimCluster cluster = SimCluster.of(size)
                .seed(seed)
                .scenario("replaced majority")
                .seeds(0, firstNew)
                .build();
        int[] old = IntStream.range(0, firstNew).toArray();
        IntStream.of(old).forEach(cluster::start);
        cluster.runUntil(() -> cluster.converged(old), Duration.ofSeconds(20));
        cluster.runFor(Duration.ofSeconds(5));

        cluster.network().isolate(IntStream.range(0, minority).toArray());
        cluster.runFor(Duration.ofSeconds(random.nextInt(40, 120)));
        cluster.publish(minority, "test", new byte[10]);
        IntStream.range(minority, firstNew).forEach(cluster::leave);
        cluster.runFor(Duration.ofSeconds(5));
        IntStream.range(firstNew, size).forEach(cluster::start);
        cluster.runFor(Duration.ofMillis(random.nextInt(10_000)));

        cluster.network().heal();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(60));
        cluster.runFor(Duration.ofSeconds(2));

        assertThat(cluster.silentGaps()).as("seed %d", seed).isEmpty();
    }

    /** Runs the seeds that have revealed a defect. */
    @ParameterizedTest
    @ValueSource(longs = {582233551})
    void earlierGapsStayReported(long seed) {
        aNodeThatMissesAnEventIsTold(seed);
    }

    /**
     * The guarantee excludes events that no remaining node has, if their publisher was cut off when
     * it stopped. With these seeds, the publisher receives no packets, is behind NAT, has declared
     * its only peer dead, or is on the smaller side of a partition.
     */
    @ParameterizedTest
    @ValueSource(longs = {1636, 1733, 2714, 2815})
    void eventsMayEndWithAPublisherThatIsCutOff(long seed) {
        aNodeThatMissesAnEventIsTold(seed);
    }

    /**
     * Publishes single events and bursts, most of them small. Some publishers then leave or ask.
     */
    private static void publishAtRandomTimes(SimCluster cluster, int seconds, SplittableRandom random) {
        int moments = random.nextInt(1, 30);
        for (int i = 0; i < moments; i++) {
            int node = random.nextInt(cluster.size());
            int events = random.nextInt(4) == 0 ? random.nextInt(1, 100) : 1;
            int bytes = random.nextInt(8) == 0 ? random.nextInt(65_536) : random.nextInt(300);
            int next = random.nextInt(8);
            cluster.in(Duration.ofMillis(random.nextInt(seconds * 1000)), () -> {
                if (!cluster.node(node).isRunning() || cluster.node(node).isLeaving()) {
                    return;
                }
                for (int n = 0; n < events; n++) {
                    cluster.publish(node, "test", new byte[bytes]);
                }
                if (next == 0 && node > 1) {
                    cluster.leave(node);
                } else if (next == 1) {
                    cluster.query(node, new byte[bytes], Duration.ofSeconds(20));
                }
            });
        }
    }
}
