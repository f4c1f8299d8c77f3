package io.gossipdiscovery.faults;

import static io.gossipdiscovery.faults.CalledCluster.STOCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.model.MemberStatus;
import io.gossipdiscovery.sim.SimCluster;
import io.gossipdiscovery.sim.network.LinkQuality;
import io.gossipdiscovery.sim.network.Traffic;
import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Callers probe an instance that leaves a call unanswered. The control is the same cluster with only random probes. */
@Tag("simulate")
class ProbeOnDemandTest {
    private static final Duration FAST = Duration.ofMillis(5);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration NOTICED = Duration.ofMillis(1700);

    /** The time in which each of 32 nodes probes all others. Until then, a failed probe is no sign of isolation. */
    private static final Duration PROBE_ROUND = Duration.ofSeconds(35);

    /** Multiplies the number of runs in the tests that compare figures. */
    private static final int RUNS = Integer.getInteger("sim.freezes", 1);

    private record Freezes(Duration median, Duration p99, double failedCalls) {}

    @ParameterizedTest
    @CsvSource({"5, 100", "32, 40"})
    void aCallerSoonStopsListingAFrozenOrLostInstance(int nodes, int runs) {
        Freezes ours = freeze(nodes, runs * RUNS, true);
        Freezes control = freeze(nodes, runs * RUNS, false);

        System.out.printf("%d nodes: %s, with only random probes: %s%n", nodes, ours, control);
        assertThat(ours.p99).isLessThanOrEqualTo(NOTICED);
        assertThat(ours.failedCalls).isLessThanOrEqualTo(0.8 * control.failedCalls);
    }

    @Test
    @Tag("release")
    void theSameHoldsAmongTwoHundredNodes() {
        aCallerSoonStopsListingAFrozenOrLostInstance(200, 6);
    }

    private static Freezes freeze(int nodes, int runs, boolean reportsCalls) {
        List<Duration> times = new ArrayList<>();
        int failed = 0;
        for (int seed = 1; seed <= runs; seed++) {
            CalledCluster system = CalledCluster.of(seed, nodes, reportsCalls);
            system.call(STOCK, 20, FAST);
            system.cluster.runFor(system.between(1000, 3000));
            if (seed % 2 == 0) {
                system.cluster.pause(1);
            } else {
                system.cluster.crash(1);
            }
            times.addAll(system.runUntilUnlisted(1, LIMIT));
            system.cluster.runFor(Duration.ofSeconds(3));
            failed += system.failedCalls;
        }
        Collections.sort(times);
        return new Freezes(
                times.get(times.size() / 2),
                times.get((int) Math.ceil(times.size() * 0.99) - 1),
                (double) failed / runs);
    }

    @RandomSeeds(30)
    void shortPausesThrottlingAndPacketLossUnlistNobodyAlthoughCallsAreSlow(long seed) {
        CalledCluster system = CalledCluster.of(seed, seed % 2 == 0 ? 5 : 32, true);
        SimCluster cluster = system.cluster;
        system.call(STOCK, List.of(2, 20, 100).get(system.random.nextInt(3)), system.between(250, 1500));
        int fault = (int) (seed % 3);
        if (fault == 2) {
            cluster.network().setQuality(LinkQuality.calm().withLoss(0.05));
        }
        Duration unlisted = Duration.ZERO;

        for (Duration end = cluster.now().plusMinutes(2); cluster.now().compareTo(end) < 0; ) {
            if (fault != 2) {
                // A throttled container runs for only a part of each period of 100 ms.
                cluster.pause(1);
                unlisted =
                        unlisted.plus(system.runFor(fault == 0 ? system.between(200, 600) : Duration.ofMillis(90), 1));
                cluster.resume(1);
            }
            unlisted = unlisted.plus(system.runFor(fault == 1 ? Duration.ofMillis(10) : system.between(500, 5000), 1));
        }

        assertThat(unlisted).isZero();
        assertThat(cluster.detections().falseDeaths()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 32})
    @Tag("release")
    void anInstanceThatPausesForASecondEachMinuteIsListedMostOfTheTime(int nodes) {
        double ours = unlistedShare(nodes, true);
        double control = unlistedShare(nodes, false);

        System.out.printf(
                "%d nodes: unlisted for %.1f %% of its running time, with only random probes for %.1f %%%n",
                nodes, 100 * ours, 100 * control);
        assertThat(ours).isLessThanOrEqualTo(0.07);
    }

    private static double unlistedShare(int nodes, boolean reportsCalls) {
        Duration unlisted = Duration.ZERO;
        Duration running = Duration.ZERO;
        for (int seed = 1; seed <= 4 * RUNS; seed++) {
            CalledCluster system = CalledCluster.of(seed, nodes, reportsCalls);
            system.call(STOCK, 20, FAST);
            for (int minute = 0; minute < 15; minute++) {
                Duration pause = system.between(800, 1500);
                system.cluster.pause(1);
                system.cluster.runFor(pause);
                system.cluster.resume(1);
                Duration rest = Duration.ofMinutes(1).minus(pause);
                unlisted = unlisted.plus(system.runFor(rest, 1));
                running = running.plus(rest);
            }
        }
        return (double) unlisted.toMillis() / running.toMillis();
    }

    /** An instance that is unlisted loses its sticky sessions. */
    @Test
    void theLengthOfAPauseDecidesWhetherItsInstanceIsUnlisted() {
        for (int millis = 700; millis <= 1200; millis += 100) {
            int unlistings = 0;
            for (int seed = 1; seed <= 20 * RUNS; seed++) {
                CalledCluster system = CalledCluster.of(seed, 5, true);
                system.call(STOCK, 100, FAST);
                system.cluster.runFor(system.between(1000, 2000));
                system.cluster.pause(1);
                Duration unlisted = system.runFor(Duration.ofMillis(millis), 1);
                system.cluster.resume(1);
                unlistings +=
                        unlisted.plus(system.runFor(Duration.ofSeconds(1), 1)).isZero() ? 0 : 1;
            }
            System.out.printf("A pause of %d ms: unlisted in %d of %d runs%n", millis, unlistings, 20 * RUNS);
            assertThat(unlistings).isBetween(millis >= 1100 ? 20 * RUNS : 0, millis <= 800 ? 0 : 20 * RUNS);
        }
    }

    @RandomSeeds(10)
    void fastCallsCauseNoPacket(long seed) {
        List<Traffic> sent = new ArrayList<>();
        for (boolean reportsCalls : List.of(true, false)) {
            CalledCluster system = CalledCluster.of(seed, 5, reportsCalls);
            system.call(STOCK, 100, system.between(1, 39));
            system.cluster.runFor(Duration.ofMinutes(1));
            sent.add(system.cluster.network().sentBy(system.callers.get(0).node));
        }

        assertThat(sent.get(0)).isEqualTo(sent.get(1));
    }

    @RandomSeeds(10)
    void manySlowInstancesCauseLimitedTrafficAndDoNotDelayTheProbeOfAFrozenOne(long seed) {
        CalledCluster system =
                new CalledCluster(seed, 150, 1, node -> node < 3 ? STOCK : node < 149 ? "reports" : "shop", true);
        SimCluster cluster = system.cluster;
        system.call(STOCK, 20, FAST);
        system.call("reports", 200, Duration.ofSeconds(30));
        cluster.runFor(Duration.ofSeconds(5));
        Traffic before = cluster.network().sentBy(149);

        cluster.runFor(Duration.ofSeconds(10));
        assertThat(cluster.network().sentBy(149).since(before).udpPackets()).isBetween(300L, 650L);

        cluster.pause(1);
        assertThat(system.runUntilUnlisted(1, LIMIT)).allMatch(it -> it.compareTo(NOTICED) <= 0);
    }

    @RandomSeeds(20)
    void calledInstancesThatFailTogetherDoNotMakeTheCallersThinkThatTheyAreCutOff(long seed) {
        CalledCluster system = new CalledCluster(seed, 32, 2, node -> node >= 1 && node <= 8 ? STOCK : "other", true);
        system.cluster.runFor(PROBE_ROUND);
        system.call(STOCK, 100, FAST);
        system.cluster.runFor(system.between(1000, 2000));

        IntStream.rangeClosed(1, 3).forEach(system.cluster::crash);

        for (int i = 0; i < 200; i++) {
            system.cluster.runFor(Duration.ofMillis(10));
            assertThat(system.callers)
                    .noneMatch(it -> system.cluster.node(it.node).isIsolated());
        }
        assertThat(system.callers).allMatch(it -> it.list(STOCK).size() == 5);
    }

    /** Early suspicions would have expired when the caller returns, and could then cause false deaths. */
    @RandomSeeds(30)
    void aCallerThatIsCutOffSuspectsOnlyTheMembersOfItsRandomProbes(long seed) {
        CalledCluster system = CalledCluster.of(seed, 32, true);
        SimCluster cluster = system.cluster;
        CalledCluster.Caller cut = system.callers.get(0);
        system.call(STOCK, 100, FAST);
        cluster.runFor(system.between(1000, 2000));

        switch ((int) (seed % 3)) {
            case 0 -> cluster.network().isolate(cut.node);
            case 1 -> cluster.network().deafen(cut.node);
            default -> cluster.network().mute(cut.node);
        }
        cluster.runFor(Duration.ofMillis(1500));
        assertThat(cluster.node(cut.node).members().stream().skip(1).filter(it -> it.status() == MemberStatus.SUSPECT))
                .hasSizeLessThanOrEqualTo(2);

        cluster.runFor(system.between(0, 40_000));
        assertThat(cut.list(STOCK)).isNotEmpty();
        cluster.network().heal();
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(cut.list(STOCK)).hasSize(5);
    }

    @RandomSeeds(10)
    void aSlowInstanceOnItsSideOfAPartitionDoesNotHideTheIsolationFromACaller(long seed) {
        CalledCluster system = new CalledCluster(seed, 32, 1, node -> node == 1 ? STOCK : "other", true);
        system.cluster.runFor(PROBE_ROUND);
        system.call(STOCK, 20, Duration.ofMinutes(1));

        IntStream.range(0, 31).filter(it -> it != 1).forEach(system.cluster::crash);

        system.cluster.runUntil(system.cluster.node(31)::isIsolated, LIMIT);
        assertThat(system.cluster.node(31).localHealth()).isPositive();
    }
}
