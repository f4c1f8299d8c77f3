package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;

import org.junit.jupiter.api.Tag;

import java.time.Duration;

/** A node comes and goes again and again. */
@Tag("slow")
class FlappingTest {
    private static final int FLAPPING = 4;
    private static final Duration FIVE_SECONDS = Duration.ofSeconds(5);

    @RandomSeeds(2)
    void callersAvoidANodeThatKeepsRestarting(long seed) {
        SimCluster cluster = Scenario.formed(16, seed, "crash loop");
        flap(cluster, () -> cluster.crash(FLAPPING), () -> cluster.start(FLAPPING));
    }

    @RandomSeeds(2)
    void callersAvoidANodeThatKeepsLosingItsNetwork(long seed) {
        SimCluster cluster = Scenario.formed(16, seed, "flapping link");
        flap(cluster, () -> cluster.network().isolate(FLAPPING), cluster.network()::heal);
    }

    /** The node changes 120 times in ten minutes. Callers must notice only a few of them. */
    private static void flap(SimCluster cluster, Runnable stop, Runnable start) {
        for (int i = 0; i < 60; i++) {
            cluster.in(FIVE_SECONDS.multipliedBy(2L * i), stop);
            cluster.in(FIVE_SECONDS.multipliedBy(2L * i + 1), start);
        }
        CallerView view = new CallerView(cluster, FLAPPING);
        view.runFor(Duration.ofMinutes(15));
        assertThat(view.maxChanges()).isBetween(2, 12);
        assertThat(cluster.converged()).isTrue();
        assertThat(view.isCalledByAll()).isTrue();
        Scenario.assertNoFalseDeaths(cluster);
    }

    /** The loss is the fault of the network, so callers must not avoid its nodes. */
    @RandomSeeds(3)
    void ifAllLinksLosePacketsCallersAvoidFewNodes(long seed) {
        for (double loss : new double[] {0.2, 0.4}) {
            SimCluster cluster = Scenario.formed(32, seed, "loss everywhere");
            cluster.network().setQuality(LinkQuality.calm().withLoss(loss));
            long avoided = 0;
            int checks = 180;
            for (int i = 0; i < checks; i++) {
                cluster.runFor(Duration.ofMillis(500));
                avoided += avoidedBy(cluster);
            }
            assertThat((double) avoided / checks / cluster.size()).isLessThan(2);
        }
    }

    private static long avoidedBy(SimCluster cluster) {
        long avoided = 0;
        for (int i = 0; i < cluster.size(); i++) {
            avoided +=
                    cluster.node(i).members().stream()
                            .filter(
                                    member ->
                                            !member.status().isLive()
                                                    || member.isUnresponsive()
                                                    || member.isFlapping())
                            .count();
        }
        return avoided;
    }
}
