package io.gossipdiscovery.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.sim.runtime.SeedCount;
import java.util.function.LongPredicate;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the caller with round robin where there are retries, zones, sites, a second registry,
 * failed connections and the application's own rules. {@code -Dsim.calls=1-600} selects other
 * seeds. Tune the caller on those, so that the default seeds remain an independent check.
 */
@Tag("slow")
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
    void noCallLeavesASiteThatIsHealthyOrOnlyAnswersWith4xx() {
        Results<Deployment> calm = results.where(Deployment::givesNoReasonToFailover);

        assertThat(calm.describe(it -> it.ours().crossSiteAttempts > 0)).isEmpty();
    }

    /**
     * Some calls must go elsewhere to learn that it is no better there. A subset is an exception:
     * its calls move to the subset of all sites, which may have no local instance.
     */
    @Test
    void ifAllSitesFailAlikeMostCallsStayWhereTheyWere() {
        // Few deployments are of this kind, so the average needs those of all seeds.
        LongPredicate isAlike = seed -> {
            Deployment it = DeploymentGenerator.generate(seed);
            return it.failsAlikeEverywhere() && it.clients().rule() != Rule.SUBSET;
        };
        Results<Deployment> alike = Results.of(
                Results.allSeeds().filter(isAlike), DeploymentGenerator::generate, it -> DeploymentRun.compare(it, 0));
        ToDoubleFunction<Comparison> moved =
                it -> Math.abs(it.ours().crossSitePercent() - it.control().crossSitePercent());

        Results.printRow("all sites fail alike: moved calls on average, %", alike.average(moved));
        Results.printRow("all sites fail alike: moved calls at most, %", alike.max(moved));
        assertThat(alike.average(moved)).isLessThanOrEqualTo(10);
    }

    /** Only the calls that start before the first refusal is known can fail. */
    @Test
    void aStoppedInstanceCostsEachCallerOneCallIfTheRuleAllowsAnother() {
        Results<Deployment> stopped = results.where(Deployment::hasStoppedInstances);

        assertThat(stopped.describe(it -> it.ours().repeatedRefusals > 0)).isEmpty();
    }

    @Test
    void noCallLeavesAHealthySiteBecauseOthersWereCancelled() {
        Results<Deployment> cancelled = Results.of(
                Results.seeds().limit(SeedCount.of(30)),
                DeploymentGenerator::withCancelledCalls,
                it -> DeploymentRun.compare(it, 0));

        assertThat(cancelled.describe(it -> it.ours().crossSiteAttempts > 0)).isEmpty();
    }

    @Test
    void aStandbyThatAnswers404DoesNotMakeAnIncidentMuchWorse() {
        Results<Deployment> unrouted = Results.of(
                Results.seeds().limit(SeedCount.of(50)),
                DeploymentGenerator::withUnroutedStandby,
                it -> DeploymentRun.compare(it, 0));

        Results.printRow("standby answers 404: worst excess, points", unrouted.max(Comparison::excess));
        assertThat(unrouted.describe(it -> it.excess() > 20)).isEmpty();
    }

    @Test
    void callsLeaveAStandbySiteThatAnswers502WithinTenSeconds() {
        Results<Deployment> broken = Results.of(
                Results.seeds().limit(SeedCount.of(100)),
                DeploymentGenerator::withBrokenStandby,
                it -> DeploymentRun.compare(it, 10));

        Results.printRow(
                "first standby answers 502: most failed calls from 10 s on, %",
                broken.max(it -> it.ours().failedPercent()));
        assertThat(broken.describe(it -> it.ours().failedPercent() > 2)).isEmpty();
    }
}
