package io.gossipdiscovery.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.calls.Scenario.Incident;
import io.gossipdiscovery.calls.Scenario.Service;
import io.gossipdiscovery.calls.Scenario.Traffic;
import io.gossipdiscovery.calls.Scenario.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Crosses each fault with each {@link Trait} of ordinary traffic, with the starter alone. Round robin sends 41 % of the
 * calls to the faulty instance. {@code -Dsim.traits.first=1001} and {@code -Dsim.traits.count=20} select other seeds. Tune
 * the balancer on those, so that the default seeds remain an independent check.
 */
@Tag("simulate")
class GeneratedTraitsTest {
    private static final long FIRST_SEED = Long.getLong("sim.traits.first", 5001);
    private static final int COUNT = Integer.getInteger("sim.traits.count", 20);

    /** In a fixed order, round robin may send a slow instance only the quick requests, so that nothing shows its fault. */
    @ParameterizedTest
    @EnumSource(names = "FIXED_ORDER", mode = EnumSource.Mode.EXCLUDE)
    void aSlowInstanceGetsFewCallsAndIsNamed(Trait trait) {
        for (Fault fault : List.of(new Fault.Slow(50), new Fault.SlowErrors(50))) {
            Results<Scenario> results = run(it -> trait.generate(it, fault));

            assertThat(share(trait + ", " + fault, results))
                    .isLessThanOrEqualTo(trait == Trait.MOSTLY_CACHED ? 20 : 10);
            assertThat(results.describe(it -> it.ours().namingRuns == 0)).isEmpty();
        }
    }

    @Test
    void aFixedOrderHidesASlowInstanceOnlyInSomeCases() {
        for (Fault fault : List.of(new Fault.Slow(50), new Fault.SlowErrors(50))) {
            Results<Scenario> results = run(it -> Trait.FIXED_ORDER.generate(it, fault));

            assertThat(share("FIXED_ORDER, " + fault, results))
                    .isLessThan(results.average(it -> it.control().percentToFirst()));
        }
    }

    /** If all instances become slower, the siblings seem to have no room until their baseline has followed. */
    @ParameterizedTest
    @EnumSource
    void aHangingInstanceGetsOnlyTrialsAndIsReported(Trait trait) {
        Results<Scenario> results = run(it -> trait.generate(it, new Fault.Hang()));

        assertThat(share(trait + ", Hang", results)).isLessThanOrEqualTo(trait == Trait.SLOWER_LATER ? 5 : 1.5);
        assertThat(results.describe(it -> it.ours().alertingRuns == 0)).isEmpty();
    }

    @Test
    void withoutAFaultSharesStayEvenAndNoAlertFires() {
        List<Comparison> all = new ArrayList<>();
        for (Trait trait : Trait.values()) {
            all.addAll(run(it -> trait.generate(it, Fault.NONE)).byScenario().values());
        }
        all.addAll(run(GeneratedTraitsTest::burstsNearTheTimeout).byScenario().values());
        double unevenPercent = 100.0 * all.stream().filter(it -> skew(it) > 5).count() / all.size();

        Results.printRow("healthy cases with a share that is off by over 5 points, %", unevenPercent);
        assertThat(unevenPercent).isLessThanOrEqualTo(2);
        assertThat(all).noneMatch(it -> it.ours().alertingRuns > 0 || it.excess() > 1);
    }

    /** A job sends 200 calls at once, which use most of their timeout, and one request in 200 is never reported. */
    private static Scenario burstsNearTheTimeout(long seed) {
        Traffic traffic = Traffic.of(1, 1, new Work(0.7, 0.7, 0, 0.2), 10).withUnreportedShare(0.005);
        return new Scenario(
                seed, Service.of(2, 10), traffic, Incident.ofOne(Fault.NONE, 0), new Condition.Bursts(200), 3000);
    }

    static List<Fault> faults() {
        return List.of(new Fault.Hang(), new Fault.Refusal(), new Fault.Slow(50), new Fault.SlowErrors(50));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void aRepairedInstanceHasItsShareWithinFifteenSeconds(Fault fault) {
        Results<Scenario> results = run(seed -> {
            double repair = new Dice(seed).uniform(70, 200);
            return atRate(20, seed, new Incident(fault, 1, 60, repair, 1), repair + 15, repair + 25);
        });

        assertThat(results.describe(it -> skew(it) > 5)).isEmpty();
    }

    @Test
    void aNewInstanceThatNeedsAHundredCallsToWarmUpHasItsShareWithinTwoMinutes() {
        Fault cold = new Fault.ScaleUp(1, new Fault.ColdStart(20, 100));

        Results<Scenario> results = run(seed -> atRate(20, seed, Incident.ofOne(cold, 60), 180, 200));

        assertThat(results.describe(it -> skew(it) > 5 || it.ours().alertingRuns > 0))
                .isEmpty();
    }

    @Test
    void aRefusalCostsABusyCallerFewCalls() {
        Results<Scenario> results = run(seed -> atRate(500, seed, Incident.ofOne(new Fault.Refusal(), 5), 5, 15));

        assertThat(share("500 calls a second, Refusal", results)).isLessThanOrEqualTo(0.5);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void theOnlyInstanceKeepsItsCallsAndIsNoOutlier(Fault fault) {
        Traffic traffic = Traffic.of(1, 20, Work.of(0.02), 5);
        Scenario scenario = new Scenario(1, Service.of(1, 2000), traffic, Incident.ofOne(fault, 60), 120);
        boolean isSilent = fault instanceof Fault.Hang || fault instanceof Fault.Refusal;

        Tally ours = run(scenario, Policy.Starter::new);

        assertThat(ours.percentToFirst()).isEqualTo(100);
        assertThat(ours.alertingRuns).isEqualTo(isSilent ? 1 : 0);
        assertThat(ours.namingRuns).isEqualTo(fault instanceof Fault.Refusal ? 1 : 0);
    }

    @Test
    void withAnApplicationsOwnBalancerOnlyASilentInstanceIsReported() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + COUNT; seed++) {
            assertThat(run(Trait.PLAIN.generate(seed, new Fault.Hang()), Policy.OwnBalancer::new).namingRuns)
                    .isOne();
            assertThat(run(Trait.FIXED_ORDER.generate(seed, Fault.NONE), Policy.OwnBalancer::new).accusingRuns)
                    .isZero();
        }
    }

    private static Scenario atRate(double rate, long seed, Incident incident, double measuredFrom, double seconds) {
        Scenario plain = Trait.PLAIN.generate(seed, incident.fault());
        Traffic traffic =
                Traffic.of(1, rate, plain.traffic().work(), plain.traffic().timeout());
        return new Scenario(seed, plain.service(), traffic, incident, Condition.NONE, measuredFrom, seconds);
    }

    private static double share(String name, Results<Scenario> results) {
        double share = results.average(it -> it.ours().percentToFirst());
        Results.printRow(name + ": its share, %", share);
        return share;
    }

    /** Returns by how many points the share of an instance differs at most from that with round robin. */
    private static double skew(Comparison it) {
        return it.control().callsByPosition.entrySet().stream()
                .mapToDouble(even -> Math.abs(100.0 * even.getValue() / it.control().calls
                        - 100.0 * it.ours().callsByPosition.getOrDefault(even.getKey(), 0) / it.ours().calls))
                .max()
                .orElseThrow();
    }

    private static Results<Scenario> run(LongFunction<Scenario> generator) {
        return Results.of(
                LongStream.range(FIRST_SEED, FIRST_SEED + COUNT),
                generator,
                it -> new Comparison(run(it, Policy.Starter::new), run(it, Policy.RoundRobin::new)));
    }

    private static Tally run(Scenario scenario, Policy.Factory factory) {
        Tally tally = new Tally();
        new ScenarioRun(scenario, 1, factory, tally).run();
        return tally;
    }
}
