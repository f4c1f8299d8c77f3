package io.gossipdiscovery.calls;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the choice among equal instances with round robin. {@code -Dsim.calls=1-600} selects
 * other seeds. Tune the caller on those, so that the default seeds remain an independent check.
 */
@Tag("slow")
class GeneratedScenariosTest {
    @Test
    void theCallerIsRarelyWorseThanRoundRobinAndAccusesOnlyWithEvidence() {
        Results<Scenario> results =
                Results.of(Results.seeds(), ScenarioGenerator::generate, ScenarioRun::compare);
        double accusingPercent =
                results.where(Scenario::isHealthy)
                        .average(it -> 100.0 * it.ours().accusingRuns / it.ours().runs);
        double namedPercent =
                results.where(Scenario::hasOneBrokenInstance)
                        .average(it -> 100.0 * it.ours().namingRuns / it.ours().runs);

        results.print();
        Results.printRow("healthy runs with an accusation, %", accusingPercent);
        Results.printRow("lastingly broken instances that are named, %", namedPercent);

        assertSoftly(
                softly -> {
                    softly.assertThat(results.clearlyWorsePercent()).isLessThanOrEqualTo(2);
                    softly.assertThat(results.max(Comparison::excess)).isLessThanOrEqualTo(20);
                    softly.assertThat(results.failureRatio()).isLessThanOrEqualTo(0.75);
                    softly.assertThat(accusingPercent).isLessThanOrEqualTo(4);
                    softly.assertThat(namedPercent).isGreaterThanOrEqualTo(90);
                });
    }
}
