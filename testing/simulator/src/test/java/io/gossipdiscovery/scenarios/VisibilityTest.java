package io.gossipdiscovery.scenarios;

import static io.gossipdiscovery.scenarios.Scenario.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.internal.common.Limits;
import io.gossipdiscovery.model.Instance;
import io.gossipdiscovery.model.Visibility;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/**
 * {@code awaitVisible}: a node waits until others have its latest instances. The invariants check
 * that no result is too high.
 */
class VisibilityTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final List<Instance> CHANGED = List.of(Scenario.instance("parcels-1"));

    @RandomSeeds(5)
    void threeNodesSeeAChangeWithin50Milliseconds(long seed) {
        awaitAll(Scenario.formed(3, seed, "visible"), CHANGED, Duration.ofMillis(50));
    }

    @RandomSeeds(5)
    void aHundredNodesSeeAChangeWithin300Milliseconds(long seed) {
        awaitAll(Scenario.formed(100, seed, "visible"), CHANGED, Duration.ofMillis(300));
    }

    @Tag("simulate")
    @RandomSeeds(2)
    @Tag("release")
    void fiveHundredNodesSeeAChangeWithin600Milliseconds(long seed) {
        awaitAll(Scenario.formed(500, seed, "visible"), CHANGED, Duration.ofMillis(600));
    }

    /** A start or a shutdown among 10,000 members asks this share of them. The rest must know it within the drain. */
    @Tag("simulate")
    @RandomSeeds(1)
    void gossipTellsTheMembersThatAreNotAsked(long seed) {
        SimCluster cluster = Scenario.formed(300, seed, "visible without asking all");
        cluster.network().setQuality(LinkQuality.calm().withLoss(0.05));

        assertThat(await(cluster, CHANGED, Limits.fractionToConfirm(10_000), LIMIT)
                        .seen())
                .isLessThan(100);

        long version = cluster.node(0).metadataVersion(0);
        cluster.runUntil(
                () -> IntStream.range(0, cluster.size())
                        .allMatch(it -> cluster.node(it).metadataVersion(0) == version),
                Duration.ofSeconds(1));
    }

    @RandomSeeds(3)
    void metadataThatDoesNotFitAUdpPacketBecomesVisible(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "large metadata visible");
        awaitAll(cluster, Scenario.manyInstances(), Duration.ofSeconds(3));
    }

    @RandomSeeds(5)
    void aChangeBecomesVisibleDespiteLoss(long seed) {
        SimCluster cluster = Scenario.formed(30, seed, "visible despite loss");
        cluster.network().setQuality(LinkQuality.calm().withLoss(0.3));
        awaitAll(cluster, CHANGED, Duration.ofSeconds(15));
    }

    private static void awaitAll(SimCluster cluster, List<Instance> instances, Duration limit) {
        int others = cluster.size() - 1;
        assertThat(await(cluster, instances, 1, limit)).isEqualTo(new Visibility(others, others));
    }

    private static Visibility await(SimCluster cluster, List<Instance> instances, double fraction, Duration timeout) {
        cluster.setInstances(0, instances);
        long waitId = cluster.awaitVisible(0, fraction, timeout);
        cluster.runUntil(() -> cluster.node(0).visibility(waitId).isPresent(), LIMIT);
        return cluster.node(0).visibility(waitId).orElseThrow();
    }

    @RandomSeeds(3)
    void nodesBehindAPartitionDoNotCount(long seed) {
        SimCluster cluster = Scenario.formed(10, seed, "visible during a partition");
        cluster.network().isolate(range(0, 4));
        assertThat(await(cluster, CHANGED, 1, Duration.ofSeconds(1))).isEqualTo(new Visibility(3, 9));
    }

    @RandomSeeds(3)
    void theWaitLastsUntilACrashedNodeIsSeenAsDead(long seed) {
        SimCluster cluster = Scenario.formed(10, seed, "visible after a crash");
        cluster.crash(7);
        assertThat(await(cluster, CHANGED, 1, Duration.ofMinutes(1))).isEqualTo(new Visibility(8, 8));
    }

    @RandomSeeds(3)
    void theWaitLastsUntilAPausedNodeResumes(long seed) {
        SimCluster cluster = Scenario.formed(10, seed, "visible after a pause");
        cluster.pause(7);
        cluster.in(Duration.ofSeconds(5), () -> cluster.resume(7));
        Duration before = cluster.now();
        assertThat(await(cluster, CHANGED, 1, Duration.ofMinutes(1))).isEqualTo(new Visibility(9, 9));
        assertThat(cluster.now().minus(before)).isBetween(Duration.ofSeconds(5), LIMIT);
    }

    @RandomSeeds(3)
    void aFractionDoesNotWaitForTheLastNode(long seed) {
        SimCluster cluster = Scenario.formed(50, seed, "visible for most");
        cluster.pause(7);
        assertThat(await(cluster, CHANGED, 0.98, LIMIT)).isEqualTo(new Visibility(48, 49));
    }

    @RandomSeeds(3)
    void aSingleNodeDoesNotWait(long seed) {
        SimCluster cluster = SimCluster.of(1).seed(seed).scenario("alone").build();
        cluster.start(0);
        long waitId = cluster.awaitVisible(0, 1, LIMIT);
        assertThat(cluster.node(0).visibility(waitId)).contains(new Visibility(0, 0));
    }
}
