package io.gossipdiscovery.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.sim.runtime.RandomSeeds;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** Checks what the cluster page says in generated systems against what the generator has broken. */
@Tag("simulate")
class GeneratedIncidentsTest {

    private static final Map<Sabotage, Score> scores = new EnumMap<>(Sabotage.class);
    private static int runs;

    /**
     * An ordinary build runs 100 of them, which the sabotaged versions need to exceed their
     * budgets.
     */
    @RandomSeeds(value = 1000, countProperty = "sim.incidents")
    void eachStatementIsTrueAndFailingCallsAreTold(long seed) {
        Stream.of(Sabotage.values()).forEach(it -> scores.putIfAbsent(it, new Score()));
        new IncidentRun(seed, scores).run();
        runs++;
    }

    @AfterAll
    static void onlyTheRealDiagnosisKeepsItsBudgets() {
        Score real = scores.get(Sabotage.NONE);
        for (Budget it : Budget.values()) {
            real.missesOf(it).forEach(miss -> System.out.println(it + ": " + miss));
        }
        System.out.println(runs + " runs:" + real);
        if (runs < 100) {
            return; // no sample
        }
        // The budgets are for 1,000 runs. A hundred have only a few cases of each kind, so one miss
        // may exceed a budget by chance.
        int deviations = runs < 1000 ? 2 : 0;
        assertThat(real.exceeded(deviations)).as("%s", real).isEmpty();
        Map.of(
                        Sabotage.NEVER_NAMES_A_CALLER,
                        Budget.BROKEN_CALLER,
                        Sabotage.NAMES_THE_NEXT_SERVICE_UP,
                        Budget.UNLISTED,
                        Sabotage.ALSO_LISTS_ALL_CALLERS,
                        Budget.INNOCENT,
                        Sabotage.IGNORES_MILD_FAULTS,
                        Budget.PARTIAL_FAULT,
                        Sabotage.INFLATES_COUNTS,
                        Budget.WRONG_FIGURE,
                        Sabotage.IS_TWO_MINUTES_LATE,
                        Budget.WRONG_TIME)
                .forEach((version, budget) -> assertThat(scores.get(version).exceeded(deviations))
                        .as("%s", version)
                        .contains(budget));
    }
}
