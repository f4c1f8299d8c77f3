package io.gossipdiscovery.faults;

import static io.gossipdiscovery.internal.config.Setting.FROZEN_TIMEOUT;
import static io.gossipdiscovery.internal.config.Setting.LIFELINES;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.config.NodeConfig;
import io.gossipdiscovery.internal.swim.message.TransportKind;
import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import org.junit.jupiter.api.Tag;

/** A process ends, but its machine runs on: it refuses connections and closes lifelines. */
@Tag("simulate")
class KillTest {
    private static final int KILLED = 1;

    @RandomSeeds(5)
    void almostAllNodesNoticeAKilledProcessWithinHalfASecond(long seed) {
        for (int nodes : new int[] {2, 3, 4, 30, 100}) {
            SimCluster cluster = Scenario.formed(nodes, seed, "kill");
            cluster.kill(KILLED);
            awaitDead(cluster, Duration.ofSeconds(6));
            assertThat(cluster.detections().detectionTimes(KILLED))
                    .filteredOn(time -> time.toMillis() < 500)
                    .as("all, except a few that gossip missed")
                    .hasSizeGreaterThanOrEqualTo(nodes < 10 ? nodes - 1 : nodes - 3);
            Scenario.assertNoOtherDetected(cluster, KILLED);
        }
    }

    private static void awaitDead(SimCluster cluster, Duration limit) {
        cluster.runUntil(() -> Scenario.everyoneSees(cluster, KILLED, MemberStatus.DEAD), limit);
    }

    @RandomSeeds(5)
    void halfOfTheProcessesCanBeKilledAtOnce(long seed) {
        SimCluster cluster = Scenario.formed(32, seed, "half is killed");
        for (int i = 1; i < 32; i += 2) {
            cluster.kill(i);
        }
        cluster.runUntil(cluster::converged, Duration.ofSeconds(40));
        Scenario.assertNoFalseDeaths(cluster);
    }

    @RandomSeeds(5)
    void aFrozenProcessThatIsKilledIsNoticedAsQuickly(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "frozen, then killed");
        cluster.pause(KILLED);
        cluster.runFor(Duration.ofSeconds(10));
        Scenario.assertNoDeaths(cluster);
        cluster.kill(KILLED);
        awaitDead(cluster, Duration.ofSeconds(5));
        assertThat(cluster.detections().detectionTimes(KILLED))
                .filteredOn(time -> time.toMillis() < 500)
                .hasSizeGreaterThan(26);
    }

    @RandomSeeds(5)
    void withoutLifelinesAFrozenProcessThatIsKilledIsNoticedAfterTheFrozenTimeout(long seed) {
        NodeConfig lan = NodeConfig.lan();
        NodeConfig config = lan.with(LIFELINES, 0);
        SimCluster cluster = Scenario.formed(SimCluster.of(30)
                .seed(seed)
                .scenario("frozen, then killed, no lifelines")
                .config(config)
                .seeds(0, 1, 2));
        cluster.pause(KILLED);
        cluster.runFor(Duration.ofSeconds(10));
        Scenario.assertNoDeaths(cluster);
        cluster.kill(KILLED);
        awaitDead(cluster, config.get(FROZEN_TIMEOUT));
        Scenario.assertNoOtherDetected(cluster, KILLED);
    }

    @RandomSeeds(5)
    void aFirewallThatRefusesConnectionsRemovesNobody(long seed) {
        for (boolean isForAll : new boolean[] {false, true}) {
            SimCluster cluster = Scenario.formed(10, seed, "firewall");
            cluster.network().setQuality(LinkQuality.calm().withLoss(0.05));
            for (int i = 0; i < 10; i++) {
                if (i != 4 && (isForAll || i == 5)) {
                    cluster.network().rejectTcp(i, 4);
                }
            }
            for (int i = 0; i < 60; i++) {
                cluster.network().breakLifelines();
                cluster.runFor(Duration.ofSeconds(1));
            }
            Scenario.assertNoDeaths(cluster);
        }
    }

    /** UDP packets are lost as well. Only the third node can tell that the second one runs. */
    @RandomSeeds(10)
    void aFirewallBetweenTwoOfThreeNodesRemovesNobody(long seed) {
        for (boolean isUdpBlocked : new boolean[] {false, true}) {
            SimCluster cluster = Scenario.formed(3, seed, "firewall between two of three");
            cluster.network().rejectTcp(0, 1);
            if (isUdpBlocked) {
                cluster.network().block(TransportKind.UDP, 0, 1);
            } else {
                cluster.network().setQuality(LinkQuality.calm().withLoss(0.2));
            }
            cluster.runFor(Duration.ofSeconds(60));
            Scenario.assertNoDeaths(cluster);
        }
    }

    @RandomSeeds(5)
    void brokenLifelinesAloneMakeNobodySuspect(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "broken lifelines");
        for (int i = 0; i < 30; i++) {
            cluster.network().breakLifelines();
            cluster.runFor(Duration.ofSeconds(2));
        }
        assertThat(cluster.detections().all()).isEmpty();
    }

    @RandomSeeds(5)
    void aNodeThatReachesNobodyDoesNotConvinceOthersThatTheyAreDead(long seed) {
        int faulty = 3;
        SimCluster cluster = Scenario.formed(30, seed, "one node reaches nobody");
        for (int i = 0; i < 30; i++) {
            if (i != faulty) {
                cluster.network().rejectTcp(faulty, i);
                cluster.network().block(TransportKind.UDP, i, faulty);
            }
        }
        cluster.network().breakLifelines();
        cluster.runFor(Duration.ofSeconds(30));
        assertThat(cluster.detections().all())
                .filteredOn(d -> d.node() != faulty && d.status() == MemberStatus.DEAD)
                .allMatch(d -> d.member().address().equals(cluster.node(faulty).address()));
    }
}
