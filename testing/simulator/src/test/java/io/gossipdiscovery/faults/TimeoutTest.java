package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** Timeouts follow the measured round trips, and nothing else that happens in the cluster. */
@Tag("simulate")
class TimeoutTest {
    /** Three attempts of 200 ms, and a little for the checks of the simulator. */
    private static final Duration NORMAL_PROBE = Duration.ofMillis(650);

    @RandomSeeds(3)
    void aMachineThatIsLostInARolloutIsSuspectedAsFastAsEver(long seed) {
        SimCluster cluster = SimCluster.of(90).seed(seed).scenario("rollout").build();
        for (int node = 0; node < 60; node++) {
            cluster.start(node);
        }
        cluster.runFor(Duration.ofSeconds(15));
        for (int node : Scenario.range(60, 90)) {
            cluster.in(Duration.ofMillis(50L * (node - 60)), () -> cluster.start(node));
        }
        cluster.runFor(Duration.ofMillis(1500));
        cluster.crash(7);
        assertThat(timeToSuspect(cluster, 1, 7)).isLessThan(NORMAL_PROBE);
        cluster.runUntil(cluster::converged, Duration.ofSeconds(10));
        Scenario.assertNoOtherDetected(cluster, 7);
    }

    @RandomSeeds(3)
    void threeRegionsNeedNoOtherSettings(long seed) {
        SimCluster cluster = regions(30, seed, 0.01);
        cluster.runFor(Duration.ofMinutes(10));
        assertThat(cluster.detections().all()).isEmpty();
        cluster.crash(5);
        assertThat(timeToSuspect(cluster, 0, 5)).isLessThan(Duration.ofSeconds(2));
        cluster.runUntil(cluster::converged, Duration.ofSeconds(10));
        Scenario.assertNoOtherDetected(cluster, 5);
    }

    @RandomSeeds(3)
    void anEventIsSentOnceToEachRegion(long seed) {
        SimCluster cluster = regions(12, seed, 0);
        cluster.runFor(Duration.ofSeconds(30));
        cluster.publish(0, "first", new byte[0]);
        cluster.runFor(Duration.ofSeconds(2));
        long before = cluster.node(0).traffic().bytes();
        for (int i = 0; i < 20; i++) {
            cluster.publish(0, "next", new byte[1000]);
            cluster.runFor(Duration.ofMillis(100));
        }
        cluster.runFor(Duration.ofSeconds(2));
        double copies = (cluster.node(0).traffic().bytes() - before) / (20 * 11 * 1000.0);
        assertThat(copies).isBetween(1.0, 1.2);
    }

    /** Replies take longer than a whole probe with the configured timeout. */
    @RandomSeeds(1)
    void aLargeClusterThatBecomesSlowSuspectsNobody(long seed) {
        SimCluster cluster = Scenario.formed(250, seed, "slow cluster");
        for (int millis = 100; millis <= 500; millis += 100) {
            cluster.network().setQuality(delay(millis / 2, millis));
            cluster.runFor(Duration.ofSeconds(6));
        }
        assertThat(cluster.detections().all()).isEmpty();
    }

    @RandomSeeds(1)
    @Tag("release")
    void aLargeClusterThatStartsSlowlySuspectsNobody(long seed) {
        SimCluster cluster =
                SimCluster.of(250).seed(seed).quality(delay(1, 300)).build();
        cluster.startAll();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(30));
        cluster.runFor(Duration.ofSeconds(10));
        assertThat(cluster.detections().all()).isEmpty();
    }

    @RandomSeeds(3)
    void aSlowMemberDelaysOnlyItsOwnDetectionAndNotWithoutLimit(long seed) {
        SimCluster cluster = Scenario.formed(8, seed, "slow member");
        for (int millis : new int[] {400, 1000, 2500}) {
            for (int node = 0; node < 7; node++) {
                cluster.network().setQuality(7, node, delay(millis, millis));
            }
            cluster.runFor(Duration.ofSeconds(30));
        }
        assertThat(cluster.detections().all()).isEmpty();
        cluster.crash(3);
        assertThat(timeToSuspect(cluster, 0, 3)).isLessThan(NORMAL_PROBE);
        cluster.runFor(Duration.ofSeconds(30));
        cluster.crash(7);
        cluster.runFor(Duration.ofMillis(2500)); // its last replies arrive
        assertThat(timeToSuspect(cluster, 0, 7)).isLessThan(NORMAL_PROBE.multipliedBy(8));
    }

    /** In a larger cluster, a node measures a member only once in a long while. */
    @RandomSeeds(2)
    void aMemberThatStaysSlowIsNotSuspectedAgain(long seed) {
        SimCluster cluster = Scenario.formed(40, seed, "member stays slow");
        cluster.runFor(Duration.ofSeconds(60));
        for (int node = 0; node < 39; node++) {
            cluster.network().setQuality(39, node, delay(400, 400));
            cluster.network().setQuality(node, 39, delay(400, 400));
        }
        cluster.runFor(Duration.ofSeconds(90)); // each node probes it
        int detections = cluster.detections().all().size();

        cluster.runFor(Duration.ofMinutes(3));

        assertThat(cluster.detections().all()).hasSize(detections);
    }

    @RandomSeeds(3)
    void aSecondPauseIsNoticedAsFastAsTheFirst(long seed) {
        SimCluster cluster = Scenario.formed(32, seed, "two pauses");
        for (int pause = 0; pause < 2; pause++) {
            cluster.pause(7);
            assertThat(timeToSuspect(cluster, 0, 7)).isLessThan(NORMAL_PROBE);
            cluster.runFor(Duration.ofSeconds(5));
            cluster.resume(7);
            cluster.runUntil(cluster::converged, Duration.ofSeconds(10));
            cluster.runFor(Duration.ofSeconds(1));
        }
    }

    /** Lets a node probe a member, and returns how long it takes until it suspects it. */
    private static Duration timeToSuspect(SimCluster cluster, int node, int member) {
        cluster.checkNow(node, member);
        return cluster.runUntil(
                () -> !cluster.node(node).status(member).equals(Optional.of(MemberStatus.ALIVE)),
                Duration.ofSeconds(20));
    }

    /** Starts nodes in three regions, with round trips of about 80, 150 and 300 ms between them. */
    private static SimCluster regions(int nodes, long seed, double loss) {
        SimCluster cluster = SimCluster.of(nodes).seed(seed).scenario("regions").build();
        for (int from = 0; from < nodes; from++) {
            for (int to = 0; to < nodes; to++) {
                if (from % 3 != to % 3) {
                    int millis = new int[] {40, 150, 75}[from % 3 + to % 3 - 1];
                    cluster.network()
                            .setQuality(from, to, delay(millis, millis + 5).withLoss(loss));
                }
            }
        }
        cluster.startAll();
        cluster.runUntil(cluster::converged, Duration.ofSeconds(20));
        return cluster;
    }

    private static LinkQuality delay(int minMillis, int maxMillis) {
        return LinkQuality.calm().withDelay(Duration.ofMillis(minMillis), Duration.ofMillis(maxMillis));
    }
}
