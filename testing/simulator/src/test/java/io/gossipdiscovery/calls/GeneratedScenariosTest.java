package io.gossipdiscovery.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.gossipdiscovery.sim.runtime.SeedCount;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the choice among equal instances with round robin. {@code -Dsim.calls=1-600} selects
 * other seeds. Tune the caller on those, so that the default seeds remain an independent check.
 */
@Tag("simulate")
class GeneratedScenariosTest {
    private static final int COMBINATIONS = Integer.getInteger("sim.combinations", 300);
    private static final int WEIGHTED = Integer.getInteger("sim.weighted", SeedCount.of(150));
    private static final int HISTORIES = Integer.getInteger("sim.histories", SeedCount.of(100));

    @Test
    void theCallerIsRarelyWorseThanRoundRobinAndAccusesOnlyWithEvidence() {
        Results<Scenario> results = Results.of(Results.seeds(), ScenarioGenerator::generate, ScenarioRun::compare);
        double accusingPercent =
                results.where(Scenario::isHealthy).average(it -> 100.0 * it.ours().accusingRuns / it.ours().runs);
        double accusingAlikePercent = results.where(Scenario::failsAlikeEverywhere)
                .average(it -> 100.0 * it.ours().accusingRuns / it.ours().runs);
        double namedPercent = results.where(Scenario::hasOneBrokenInstance)
                .average(it -> 100.0 * it.ours().namingRuns / it.ours().runs);

        results.print();
        Results.printRow("healthy runs with an accusation, %", accusingPercent);
        Results.printRow("all instances fail alike: runs with an accusation, %", accusingAlikePercent);
        Results.printRow("lastingly broken instances that are named, %", namedPercent);

        assertSoftly(softly -> {
            softly.assertThat(results.clearlyWorsePercent()).isLessThanOrEqualTo(2);
            // With the seed 5858, the only sibling is at its limit, and collapses under the calls that it takes over.
            softly.assertThat(results.describe(it -> it.excess() > 20)).hasSizeLessThanOrEqualTo(1);
            softly.assertThat(results.max(Comparison::excess)).isLessThanOrEqualTo(30);
            softly.assertThat(results.failureRatio()).isLessThanOrEqualTo(0.75);
            softly.assertThat(accusingPercent).isLessThanOrEqualTo(4);
            softly.assertThat(accusingAlikePercent).isLessThanOrEqualTo(4);
            softly.assertThat(namedPercent).isGreaterThanOrEqualTo(90);
        });
    }

    /** In these scenarios, healthy instances answer about a fifth of the calls with 404. */
    @ParameterizedTest
    @ValueSource(longs = {5501, 5965})
    void anInstanceThatAnswersWithAnEmpty200AttractsNoCalls(long seed) {
        assertThat(ScenarioRun.compare(ScenarioGenerator.generate(seed)).excess())
                .isLessThan(5);
    }

    @ParameterizedTest
    @ValueSource(longs = {5431, 5518, 5732, 5753})
    void noInstanceIsAccusedWhenAllBeginToFail(long seed) {
        Scenario scenario = ScenarioGenerator.generate(seed);

        assertThat(scenario.failsAlikeEverywhere()).isTrue();
        assertThat(ScenarioRun.compare(scenario).ours().accusingRuns).isZero();
    }

    /** In these scenarios, a few heavy requests sometimes occupy all workers of an instance. */
    @ParameterizedTest
    @ValueSource(longs = {15, 1101, 5389, 5596})
    void aPassingQueueIsNoEvidenceAgainstAnInstance(long seed) {
        assertThat(ScenarioRun.compare(ScenarioGenerator.generate(seed)).ours().accusingRuns)
                .isZero();
    }

    @Test
    void aConditionOfAllInstancesDoesNotMakeTheBalancerUnsafe() {
        Results<Scenario> results = Results.of(
                Results.seeds().limit(SeedCount.of(COMBINATIONS)),
                ScenarioGenerator::combination,
                ScenarioRun::compare);

        results.print();
        assertThat(results.clearlyWorsePercent()).isLessThanOrEqualTo(2);
        assertThat(results.describe(it -> it.excess() > 20)).isEmpty();
    }

    /** Always runs all its seeds, because each of the five conditions needs enough cases. */
    @Test
    @Tag("release")
    void withAmpleRoomTheBalancerKeepsItsGainUnderEachCondition() {
        Map<String, Double> ratios = Results.allSeeds()
                .limit(COMBINATIONS)
                .mapToObj(ScenarioGenerator::combinationWithAmpleRoom)
                .collect(Collectors.groupingBy(
                        it -> it.condition().getClass().getSimpleName(),
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), ScenarioRun::avoidableRatio)));

        ratios.forEach((it, ratio) -> Results.printRow(it + ": avoidable failures, ratio to round robin", ratio));
        assertThat(ratios.values()).isNotEmpty().allMatch(it -> it <= 0.25);
    }

    @Test
    @Tag("release")
    void aHistoryOfConditionsDoesNotMakeTheBalancerUnsafe() {
        Results<Scenario> results =
                Results.of(Results.seeds().limit(HISTORIES), ScenarioGenerator::history, ScenarioRun::compare);

        results.print();
        assertThat(results.clearlyWorsePercent()).isLessThanOrEqualTo(2);
        assertThat(results.describe(it -> it.excess() > 20)).isEmpty();
    }

    @Test
    @Tag("release")
    void withAmpleRoomTheBalancerKeepsItsGainAfterConditionsHaveEnded() {
        double ratio = ScenarioRun.avoidableRatio(Results.seeds()
                .limit(HISTORIES)
                .mapToObj(ScenarioGenerator::recoveryWithAmpleRoom)
                .toList());

        Results.printRow("first minute: avoidable failures, ratio to round robin", ratio);
        assertThat(ratio).isLessThanOrEqualTo(0.25);
    }

    @Test
    void healthyInstancesGetTheShareOfTheirWeights() {
        Results<Scenario> results = Results.of(
                Results.seeds().limit(WEIGHTED),
                it -> ScenarioGenerator.weighted(it).withoutFault(),
                ScenarioRun::compare);

        Results<Scenario> clean = results.where(it -> it.traffic().background().errorShare()
                        + it.traffic().background().declinedShare()
                == 0);
        double unevenPercent = results.average(it -> it.deviation() > 1 / 3.0 ? 100 : 0);

        Results.printRow(
                "all calls succeed: largest deviation from a share, %", 100 * clean.max(Comparison::deviation));
        Results.printRow("with errors and 404s: largest deviation, %", 100 * results.max(Comparison::deviation));
        Results.printRow("scenarios with a deviation of over a third, %", unevenPercent);
        assertThat(clean.describe(it -> it.deviation() > 1 / 3.0)).isEmpty();
        // A few bad calls in a row look like the start of a fault, and cost an instance calls for
        // some seconds.
        assertThat(unevenPercent).isLessThanOrEqualTo(10);
    }

    @Test
    void theCallerIsRarelyWorseThanWeightedRoundRobin() {
        Results<Scenario> results =
                Results.of(Results.seeds().limit(WEIGHTED), ScenarioGenerator::weighted, ScenarioRun::compare);

        results.print();
        assertThat(results.clearlyWorsePercent()).isLessThanOrEqualTo(2);
        assertThat(results.describe(it -> it.excess() > 20)).isEmpty();
        assertThat(results.failureRatio()).isLessThanOrEqualTo(0.75);
    }
}
