package io.gossipdiscovery.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.sim.runtime.SeedCount;
import java.util.function.LongPredicate;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the caller with round robin where there are retries, zones, a second registry,
 * failed connections and the application's own rules. {@code -Dsim.calls=1-600} selects other
 * seeds. Tune the caller on those, so that the default seeds remain an independent check.
 */
@Tag("simulate")
class GeneratedDeploymentsTest {
    private static Results<Deployment> results;

    @BeforeAll
    static void simulate() {
        results = Results.of(Results.seeds(), DeploymentGenerator::generate, it -> DeploymentRun.compare(it, 0));
        results.print();
    }

    @Test
    void theCallerIsRarelyWorseThanRoundRobinAndNeverByMuch() {
        assertThat(results.clearlyWorsePercent()).isLessThanOrEqualTo(2);
        assertThat(results.describe(it -> it.excess() > 20)).isEmpty();
    }

    @Test
    void noCallLacksAnInstanceThatTheControlWouldFind() {
        assertThat(results.describe(it -> it.ours().withoutInstance > 0)).isEmpty();
    }

    @Test
    void anApiVersionIsNeverRelaxedWhereTheControlKeepsIt() {
        assertThat(results.describe(it -> it.ours().relaxedVersions > 0)).isEmpty();
    }

    @Test
    void noCallGoesToAStandbyWhileTheOthersAreHealthyOrOnlyAnswerWith4xx() {
        Results<Deployment> calm = results.where(Deployment::givesNoReasonToFailover);

        assertThat(calm.describe(it -> it.ours().standbyAttempts > 0)).isEmpty();
    }

    /**
     * Some calls must go elsewhere to learn that it is no better there.
     */
    @Test
    void ifAllInstancesFailAlikeMostCallsStayWhereTheyWere() {
        // Few deployments are of this kind, so the average needs those of all seeds.
        LongPredicate isAlike = seed -> DeploymentGenerator.generate(seed).failsAlikeEverywhere();
        Results<Deployment> alike = Results.of(
                Results.allSeeds().filter(isAlike), DeploymentGenerator::generate, it -> DeploymentRun.compare(it, 0));
        ToDoubleFunction<Comparison> moved =
                it -> Math.abs(it.ours().standbyPercent() - it.control().standbyPercent());

        Results.printRow("all instances fail alike: moved calls on average, %", alike.average(moved));
        Results.printRow("all instances fail alike: moved calls at most, %", alike.max(moved));
        assertThat(alike.average(moved)).isLessThanOrEqualTo(10);
    }

    /** The rest are trial calls, and calls for which the rule allows no other instance or none has room. */
    @Test
    void stoppedInstancesCostFewerCallsThanWithRoundRobin() {
        Results<Deployment> stopped = results.where(Deployment::hasStoppedInstances);

        Results.printRow("stopped instances: failed calls, as a ratio to round robin", stopped.failureRatio());
        assertThat(stopped.failureRatio()).isLessThanOrEqualTo(0.75);
        assertThat(stopped.describe(Comparison::isClearlyWorse)).isEmpty();
    }

    @Test
    void noCallGoesToAStandbyBecauseOthersWereCancelled() {
        Results<Deployment> cancelled = Results.of(
                Results.seeds().limit(SeedCount.of(30)),
                DeploymentGenerator::withCancelledCalls,
                it -> DeploymentRun.compare(it, 0));

        assertThat(cancelled.describe(it -> it.ours().standbyAttempts > 0)).isEmpty();
    }

    @Test
    void aStandbyThatAnswers404DoesNotMakeAnIncidentMuchWorse() {
        Results<Deployment> broken = Results.of(
                Results.seeds().limit(SeedCount.of(50)),
                DeploymentGenerator::withBrokenStandbys,
                it -> DeploymentRun.compare(it, 0));

        Results.printRow("standby answers 404: worst excess, points", broken.max(Comparison::excess));
        assertThat(broken.describe(it -> it.excess() > 20)).isEmpty();
    }

    @Test
    void callsLeaveInstancesThatAnswer502ForTheStandbysWithinTenSeconds() {
        Results<Deployment> broken = Results.of(
                Results.seeds().limit(SeedCount.of(100)),
                DeploymentGenerator::withBrokenListedInstances,
                it -> DeploymentRun.compare(it, 10));

        Results.printRow(
                "listed instances answer 502: most failed calls from 10 s on, %",
                broken.max(it -> it.ours().failedPercent()));
        assertThat(broken.describe(it -> it.ours().failedPercent() > 2)).isEmpty();
    }
}
