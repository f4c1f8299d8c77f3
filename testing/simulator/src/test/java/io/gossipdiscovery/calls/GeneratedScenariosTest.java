package io.gossipdiscovery.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares the choice among equal instances with round robin. {@code -Dsim.calls=1-600} selects
 * other seeds. Tune the caller on those, so that the default seeds remain an independent check.
 */
@Tag("slow")
class GeneratedScenariosTest {
    private static final int COMBINATIONS = Integer.getInteger("sim.combinations", 300);
    private static final int HISTORIES = Integer.getInteger("sim.histories", 100);

    @Test
    void theCallerIsRarelyWorseThanRoundRobinAndAccusesOnlyWithEvidence() {
        Results<Scenario> results =
                Results.of(Results.seeds(), ScenarioGenerator::generate, ScenarioRun::compare);
        double accusingPercent =
                results.where(Scenario::isHealthy)
                        .average(it -> 100.0 * it.ours().accusingRuns / it.ours().runs);
        double accusingAlikePercent =
                results.where(Scenario::failsAlikeEverywhere)
                        .average(it -> 100.0 * it.ours().accusingRuns / it.ours().runs);
        double namedPercent =
                results.where(Scenario::hasOneBrokenInstance)
                        .average(it -> 100.0 * it.ours().namingRuns / it.ours().runs);

        results.print();
        Results.printRow("healthy runs with an accusation, %", accusingPercent);
        Results.printRow(
                "all instances fail alike: runs with an accusation, %", accusingAlikePercent);
        Results.printRow("lastingly broken instances that are named, %", namedPercent);

        assertSoftly(
                softly -> {
                    softly.assertThat(results.clearlyWorsePercent()).isLessThanOrEqualTo(2);
                    softly.assertThat(results.max(Comparison::excess)).isLessThanOrEqualTo(20);
                    softly.assertThat(results.failureRatio()).isLessThanOrEqualTo(0.75);
                    softly.assertThat(accusingPercent).isLessThanOrEqualTo(4);
                    softly.assertThat(accusingAlikePercent).isLessThanOrEqualTo(4);
                    softly.assertThat(namedPercent).isGreaterThanOrEqualTo(90);
                });
    }

    @Test
    void aConditionOfAllInstancesDoesNotMakeTheBalancerUnsafe() {
        Results<Scenario> results =
                Results.of(
                        Results.seeds().limit(COMBINATIONS),
                        ScenarioGenerator::combination,
                        ScenarioRun::compare);

        results.print();
        assertThat(results.clearlyWorsePercent()).isLessThanOrEqualTo(2);
        assertThat(results.describe(it -> it.excess() > 20)).isEmpty();
    }

    @Test
    void withAmpleRoomTheBalancerKeepsItsGainUnderEachCondition() {
        Map<String, Double> ratios =
                Results.seeds()
                        .limit(COMBINATIONS)
                        .mapToObj(ScenarioGenerator::combinationWithAmpleRoom)
                        .collect(
                                Collectors.groupingBy(
                                        it -> it.condition().getClass().getSimpleName(),
                                        TreeMap::new,
                                        Collectors.collectingAndThen(
                                                Collectors.toList(), ScenarioRun::avoidableRatio)));

        ratios.forEach(
                (it, ratio) ->
                        Results.printRow(it + ": avoidable failures, ratio to round robin", ratio));
        assertThat(ratios.values()).isNotEmpty().allMatch(it -> it <= 0.25);
    }

    @Test
    void aHistoryOfConditionsDoesNotMakeTheBalancerUnsafe() {
        Results<Scenario> results =
                Results.of(
                        Results.seeds().limit(HISTORIES),
                        ScenarioGenerator::history,
                        ScenarioRun::compare);

        results.print();
        assertThat(results.clearlyWorsePercent()).isLessThanOrEqualTo(2);
        assertThat(results.describe(it -> it.excess() > 20)).isEmpty();
    }

    @Test
    void withAmpleRoomTheBalancerKeepsItsGainAfterConditionsHaveEnded() {
        double ratio =
                ScenarioRun.avoidableRatio(
                        Results.seeds()
                                .limit(HISTORIES)
                                .mapToObj(ScenarioGenerator::recoveryWithAmpleRoom)
                                .toList());

        Results.printRow("first minute: avoidable failures, ratio to round robin", ratio);
        assertThat(ratio).isLessThanOrEqualTo(0.25);
    }
}
