package io.gossipdiscovery.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.sim.runtime.RandomSeeds;
import io.gossipdiscovery.system.IncidentRun.Result;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Checks what the cluster page says in generated systems against what the generator has broken. */
@Tag("slow")
class GeneratedIncidentsTest {
    private static final List<Result> results = new CopyOnWriteArrayList<>();

    /** {@code -Dsim.incidents=1000} runs more of them. */
    @RandomSeeds(value = 100, countProperty = "sim.incidents")
    void eachStatementIsTrueAndFailingCallsAreTold(long seed) {
        results.add(new IncidentRun(seed).run());
    }

    /** Runs the seeds that have revealed a defect. */
    @ParameterizedTest
    @ValueSource(longs = {686176869, 110949380, 110949456, 110949551, 658716551})
    void earlierStatementsStayTrue(long seed) {
        new IncidentRun(seed).run();
    }

    @AfterAll
    static void theFirstEntryNamesWhatIsBroken() {
        List<Result> outages = results.stream().filter(it -> it.polls() > 0).toList();
        List<Result> missed = outages.stream().filter(it -> it.misses() > 0).toList();
        List<Duration> delays =
                results.stream().flatMap(it -> it.delays().stream()).sorted().toList();
        missed.forEach(
                it ->
                        System.out.printf(
                                "not named in %d of %d polls: %s%n",
                                it.misses(), it.polls(), it.firstMiss()));
        System.out.printf(
                "%d runs, %d with failing calls, %d of those named in every poll. Alarms by chance: %d. Hidden by a circuit breaker: %d%n",
                results.size(),
                outages.size(),
                outages.size() - missed.size(),
                results.stream().filter(Result::hasChanceAlarm).count(),
                results.stream().filter(Result::isHidden).count());
        if (!delays.isEmpty()) {
            System.out.printf(
                    "%d busy callers were told after %d ms (median) and %d ms at most, %d within 5 s%n",
                    delays.size(),
                    delays.get(delays.size() / 2).toMillis(),
                    delays.get(delays.size() - 1).toMillis(),
                    delays.stream().filter(it -> it.toMillis() <= 5_000).count());
        }
        // One repeated seed is no sample.
        if (results.size() > 1) {
            assertThat(missed).hasSizeLessThanOrEqualTo(outages.size() / 10);
        }
    }
}
