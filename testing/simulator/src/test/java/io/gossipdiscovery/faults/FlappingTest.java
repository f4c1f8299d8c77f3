package io.gossipdiscovery.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.Member;
import io.gossipdiscovery.scenarios.Scenario;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** A node comes and goes again and again. */
@Tag("simulate")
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

    /** A platform waits longer and longer before it restarts a process that keeps crashing. */
    @RandomSeeds(2)
    void aProcessThatKeepsCrashingStaysFlappingHoweverLongItIsDown(long seed) {
        SimCluster cluster = withCrashLoop(seed);
        CallerView view = new CallerView(cluster, FLAPPING);

        for (int seconds : new int[] {40, 80, 160}) {
            cluster.kill(FLAPPING);
            view.runFor(Duration.ofSeconds(seconds));
            cluster.start(FLAPPING);
            view.runFor(Duration.ofSeconds(30));
        }
        assertThat(view.calledShare()).isZero();

        view.runFor(Duration.ofSeconds(35));
        assertThat(view.isCalledByAll()).isTrue();
    }

    @RandomSeeds(2)
    void aCleanLeaveEndsThePenalty(long seed) {
        SimCluster cluster = withCrashLoop(seed);

        cluster.leave(FLAPPING);
        cluster.runFor(FIVE_SECONDS);
        cluster.start(FLAPPING);
        cluster.runFor(FIVE_SECONDS);

        assertThat(new CallerView(cluster, FLAPPING).isCalledByAll()).isTrue();
    }

    @RandomSeeds(2)
    void anotherServiceAtTheSameAddressDoesNotInheritThePenalty(long seed) {
        SimCluster cluster = withCrashLoop(seed);

        cluster.kill(FLAPPING);
        cluster.runFor(FIVE_SECONDS);
        cluster.start(FLAPPING, List.of(Scenario.instance("parcels-1")));
        cluster.runFor(FIVE_SECONDS);

        assertThat(flappingMarks(cluster)).isEmpty();
    }

    /** Returns a cluster in which one node has just come back for the third time. */
    private static SimCluster withCrashLoop(long seed) {
        SimCluster cluster = Scenario.formed(8, seed, "crash loop");
        for (int i = 0; i < 3; i++) {
            cluster.kill(FLAPPING);
            cluster.runFor(FIVE_SECONDS);
            cluster.start(FLAPPING);
            cluster.runFor(FIVE_SECONDS);
        }
        assertThat(flappingMarks(cluster)).hasSize(cluster.size() - 1);
        return cluster;
    }

    /** The process pauses for two seconds and runs for 100 ms, as with a heap that is full. */
    @RandomSeeds(3)
    void aProcessThatKeepsPausingStaysFlapping(long seed) {
        for (int size : new int[] {5, 16, 40}) {
            SimCluster cluster = Scenario.formed(size, seed, "endless pauses");
            for (int i = 0; i < 100; i++) {
                cluster.in(Duration.ofMillis(2100L * i), () -> cluster.pause(FLAPPING));
                cluster.in(Duration.ofMillis(2100L * i + 2000), () -> cluster.resume(FLAPPING));
            }
            cluster.runFor(Duration.ofSeconds(30));
            CallerView view = new CallerView(cluster, FLAPPING);

            view.runFor(Duration.ofSeconds(180));
            assertThat(view.calledShare()).as("%d nodes", size).isLessThan(0.05);

            cluster.runFor(Duration.ofSeconds(65));
            assertThat(view.isCalledByAll()).isTrue();
        }
    }

    @RandomSeeds(3)
    void onePauseMarksNobody(long seed) {
        for (int seconds : new int[] {2, 10, 25, 90}) {
            SimCluster cluster = Scenario.formed(16, seed, "one pause");
            cluster.pause(FLAPPING);
            cluster.runFor(Duration.ofSeconds(seconds));
            cluster.resume(FLAPPING);

            assertNobodyIsMarked(cluster, 20);
        }
    }

    @RandomSeeds(3)
    void packetLossMarksNobody(long seed) {
        for (double loss : new double[] {0.1, 0.2, 0.3}) {
            SimCluster cluster = Scenario.formed(16, seed, "loss everywhere");
            cluster.network().setQuality(LinkQuality.calm().withLoss(loss));

            assertNobodyIsMarked(cluster, 600);
        }
    }

    /** To a node that receives nothing on its port, all others look as if they were paused. */
    @RandomSeeds(3)
    void aNodeThatKeepsLosingWhatItReceivesMarksNoOther(long seed) {
        SimCluster cluster = Scenario.formed(5, seed, "gossip port filtered");
        for (int i = 0; i < 20; i++) {
            cluster.network().filterPort(FLAPPING);
            cluster.runFor(Duration.ofSeconds(3));
            cluster.network().heal();
            cluster.runFor(Duration.ofSeconds(7));

            assertThat(cluster.node(FLAPPING).members()).noneMatch(Member::isFlapping);
        }
    }

    private static void assertNobodyIsMarked(SimCluster cluster, int seconds) {
        for (int i = 0; i < seconds; i++) {
            cluster.runFor(Duration.ofSeconds(1));
            assertThat(flappingMarks(cluster)).isEmpty();
        }
    }

    /** Returns each member once for each node that considers it flapping. */
    private static List<Member> flappingMarks(SimCluster cluster) {
        return IntStream.range(0, cluster.size())
                .boxed()
                .flatMap(node -> cluster.node(node).members().stream())
                .filter(Member::isFlapping)
                .toList();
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
            avoided += cluster.node(i).members().stream()
                    .filter(member -> !member.status().isLive() || member.isUnresponsive() || member.isFlapping())
                    .count();
        }
        return avoided;
    }
}
