package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine sleeps, so that its monotonic clock stops. Or only its wall clock is set. */
class SleepTest {
    private static final byte[] PAYLOAD = new byte[20];

    @RandomSeeds(5)
    void aSleeperGetsTheEventsThatItMissed(long seed) {
        SimCluster cluster = Scenario.formed(5, seed, "sleep and events");
        cluster.sleep(4);
        cluster.runFor(Duration.ofSeconds(20));
        cluster.publish(3, "test", PAYLOAD);
        cluster.runFor(Duration.ofMinutes(5));

        cluster.resume(4);

        cluster.runUntil(() -> cluster.node(4).events().receivedCount() == 1, Duration.ofSeconds(10));
    }

    /** The invariants fail if a node learns of a member that ended long ago. */
    @RandomSeeds(5)
    void aSleeperDoesNotBringDeadNodesBack(long seed) {
        SimCluster cluster = Scenario.formed(10, seed, "long sleep");
        cluster.sleep(4);
        IntStream.range(5, 10).forEach(cluster::leave);
        cluster.runFor(Duration.ofHours(2));

        cluster.resume(4);

        cluster.runUntil(cluster::converged, Duration.ofSeconds(10));
    }

    @RandomSeeds(5)
    void allNodesOfALaptopFindEachOtherAfterANight(long seed) {
        SimCluster cluster = Scenario.formed(6, seed, "all sleep");
        IntStream.range(0, 6).forEach(cluster::sleep);
        cluster.runFor(Duration.ofHours(8));

        IntStream.range(0, 6).forEach(cluster::resume);

        cluster.runUntil(cluster::converged, Duration.ofSeconds(5));
        Scenario.assertNoDeaths(cluster);
    }

    @ParameterizedTest
    @ValueSource(longs = {-86_400, -5, 5, 86_400})
    void aClockThatIsSetCostsNoMemberAndNoEvent(long seconds) {
        SimCluster cluster = Scenario.formed(5, 1, "clock change");
        cluster.publish(3, "test", PAYLOAD);

        cluster.moveWallClock(3, Duration.ofSeconds(seconds));
        cluster.moveWallClock(4, Duration.ofSeconds(seconds));
        cluster.publish(3, "test", PAYLOAD);
        cluster.runFor(Duration.ofSeconds(30));

        assertThat(cluster.converged()).isTrue();
        assertThat(cluster.detections().all()).isEmpty();
        assertThat(IntStream.of(0, 1, 2, 4))
                .allMatch(i -> cluster.node(i).events().receivedCount() == 2);
    }

    @Test
    void aShortSleepRightAfterTheStartHidesNoEvent() {
        SimCluster cluster =
                SimCluster.of(2).seed(1).scenario("short sleep").seeds(0).build();
        cluster.startAll();
        cluster.sleep(1);
        cluster.runFor(Duration.ofMillis(20));
        cluster.publish(0, "test", PAYLOAD);
        cluster.runFor(Duration.ofMillis(200));

        cluster.resume(1);

        cluster.runUntil(() -> cluster.node(1).events().receivedCount() == 1, Duration.ofSeconds(10));
    }
}
