package io.gossipdiscovery.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.history.ProcessEvents;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node publishes events and leaves at once. */
class LastEventsTest {
    private static final int NODES = 5;
    private static final int PUBLISHER = 4;

    @ParameterizedTest
    @CsvSource({"1, 20", "100, 20", "1, 2000", "5000, 50", "40, 65536"})
    void allGetTheEvents(int events, int bytes) {
        SimCluster cluster = Scenario.formed(NODES, events, "publish and leave");

        publishAndLeave(cluster, events, bytes);

        assertThatAllHave(cluster, events);
    }

    @RandomSeeds(20)
    void aJobThatHasNotJoinedYetJoinsFirst(long seed) {
        SimCluster cluster =
                SimCluster.of(NODES).seed(seed).scenario("a job").seeds(0, 1).build();
        IntStream.range(0, PUBLISHER).forEach(cluster::start);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));

        cluster.start(PUBLISHER);
        publishAndLeave(cluster, 5000, 50);

        assertThatAllHave(cluster, 5000);
    }

    @Test
    void aJobThatFindsNobodyIsWarned() {
        SimCluster cluster =
                SimCluster.of(NODES).seed(1).scenario("a job").seeds(0, 1).build();
        cluster.start(PUBLISHER);

        publishAndLeave(cluster, 1, 50);

        assertThat(cluster.node(PUBLISHER).events().wasWarnedAtLeave()).isTrue();
    }

    /** In a cluster of two, no third node can report the loss. */
    @RandomSeeds(5)
    void ifAMemberIsFrozenBothSidesAreTold(long seed) {
        SimCluster cluster =
                Scenario.formed(SimCluster.of(2).seed(seed).scenario("frozen").seeds(0));
        cluster.pause(0);
        cluster.publish(1, "test", new byte[1]);
        cluster.publish(1, "test", new byte[1]);
        cluster.leave(1);
        cluster.runUntil(() -> !cluster.node(1).isAlive(), Duration.ofSeconds(4));

        cluster.resume(0);

        assertThat(cluster.node(1).events().wasWarnedAtLeave()).isTrue();
        assertThat(cluster.node(0).events().receivedCount() == 2
                        || cluster.node(0).events().lostCount() > 0)
                .isTrue();
    }

    @RandomSeeds(50)
    void underPacketLossEachMemberHasAllEventsOrIsTold(long seed) {
        SimCluster cluster = Scenario.formed(NODES, seed, "publish and leave, with loss");
        cluster.network().setQuality(LinkQuality.calm().withLoss(0.2));

        publishAndLeave(cluster, 300, 200);
        cluster.runFor(Duration.ofSeconds(30));

        for (int i = 0; i < PUBLISHER; i++) {
            ProcessEvents events = cluster.node(i).events();
            assertThat(events.receivedCount() == 300 || events.lostCount() > 0).isTrue();
        }
    }

    private static void publishAndLeave(SimCluster cluster, int events, int bytes) {
        for (int i = 0; i < events; i++) {
            cluster.publish(PUBLISHER, "test", new byte[bytes]);
        }
        cluster.leave(PUBLISHER);
        cluster.runUntil(() -> !cluster.node(PUBLISHER).isAlive(), Duration.ofSeconds(4));
    }

    private static void assertThatAllHave(SimCluster cluster, int events) {
        for (int i = 0; i < PUBLISHER; i++) {
            assertThat(cluster.node(i).events().receivedCount()).isEqualTo(events);
            assertThat(cluster.node(i).events().lostCount()).isZero();
        }
        assertThat(cluster.node(PUBLISHER).events().wasWarnedAtLeave()).isFalse();
    }
}
