package io.gossipdiscovery.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gossipdiscovery.routing.CallSimulation.Fault;
import io.gossipdiscovery.routing.CallSimulation.Result;
import io.gossipdiscovery.routing.CallSimulation.Traffic;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares the balancer with round robin in a simulation. The seeds are fixed. */
class BalancerSimulationTest {
    private static final Map<List<Object>, Result> RESULTS = new HashMap<>();

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "ERRORS, 0.02, 0.1",
        "HANGS, 0.02, 0.1",
        "HANGS_AND_CALLS_ARE_CANCELLED, 0.03, 0.15",
        "A_FIFTH_FAILS, 0.15, 0.4",
        "SLOW, 0.01, 0.02",
        "COLD, 0.01, 0.02",
        "FULL_AND_ERRORS, 0.8, 0.9"
    })
    void oneSickInstanceOfThreeCostsFewCalls(Fault fault, double busy, double quiet) {
        for (Traffic traffic : Traffic.values()) {
            double roundRobin = run(traffic, fault, 3, false).failedShare();

            assertThat(roundRobin).isGreaterThan(0.05);
            assertThat(run(traffic, fault, 3, true).failedShare() / roundRobin)
                    .as(traffic.name())
                    .isLessThanOrEqualTo(traffic == Traffic.BUSY ? busy : quiet);
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {"NONE", "ALL_FAIL_HALF", "ONE_ENDPOINT_.*", "FULL"},
            mode = EnumSource.Mode.MATCH_ANY)
    void equalInstancesAreNotSlowerThanWithRoundRobin(Fault fault) {
        for (Traffic traffic : Traffic.values()) {
            assertThat(run(traffic, fault, 3, true).p99() / run(traffic, fault, 3, false).p99())
                    .as(traffic.name())
                    .isLessThanOrEqualTo(traffic == Traffic.BUSY ? 1.15 : 1.5);
        }
    }

    @ParameterizedTest
    @EnumSource
    void healthyInstancesGetEqualShares(Traffic traffic) {
        for (int instance = 0; instance < 3; instance++) {
            assertThat(run(traffic, Fault.NONE, 3, true).share(instance))
                    .isCloseTo(1 / 3.0, within(0.01));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ERRORS", "A_FIFTH_FAILS", "SLOW", "HANGS"})
    void aHealedInstanceHasItsShareAgainWithinAMinute(Fault fault) {
        for (Traffic traffic : Traffic.values()) {
            Result healed = new Result();
            for (int seed = 1; seed <= seeds(traffic); seed++) {
                CallSimulation simulation = new CallSimulation(traffic, fault, 3, true, seed);
                simulation.runFault(new Result());
                simulation.runHealed(50, healed);
            }

            assertThat(healed.share(0)).as(traffic.name()).isCloseTo(1 / 3.0, within(0.02));
        }
    }

    /**
     * Clearly means: a quarter more failed calls, and half a point more. The guide names the one
     * exception: quiet callers that overload ten instances fail up to a third more calls.
     */
    @Tag("slow")
    @ParameterizedTest(name = "{0}, {1}, {2} instances")
    @MethodSource("allCases")
    void doesNotFailClearlyMoreCallsThanRoundRobin(Fault fault, Traffic traffic, int instances) {
        Result ours = run(traffic, fault, instances, true);
        Result roundRobin = run(traffic, fault, instances, false);
        System.out.printf(
                "%s, %s, %d: failed %.2f %% and p99 %.0f ms, round robin %.2f %% and %.0f ms%n",
                fault,
                traffic,
                instances,
                100 * ours.failedShare(),
                1000 * ours.p99(),
                100 * roundRobin.failedShare(),
                1000 * roundRobin.p99());

        double limit = roundRobin.failedShare();
        double factor =
                fault == Fault.OVERFULL_AND_ERRORS && traffic == Traffic.QUIET && instances == 10
                        ? 4 / 3.0
                        : 1.25;
        assertThat(ours.failedShare()).isLessThanOrEqualTo(Math.max(factor * limit, limit + 0.005));
    }

    static List<Arguments> allCases() {
        List<Arguments> cases = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            for (Traffic traffic : Traffic.values()) {
                List.of(2, 3, 10).forEach(size -> cases.add(arguments(fault, traffic, size)));
            }
        }
        return cases;
    }

    private static int seeds(Traffic traffic) {
        return traffic == Traffic.BUSY ? 1 : 6;
    }

    private static Result run(Traffic traffic, Fault fault, int instances, boolean isAdaptive) {
        return RESULTS.computeIfAbsent(
                List.of(traffic, fault, instances, isAdaptive),
                key -> {
                    Result sum = new Result();
                    for (int seed = 1; seed <= seeds(traffic); seed++) {
                        new CallSimulation(traffic, fault, instances, isAdaptive, seed)
                                .runFault(sum);
                    }
                    return sum;
                });
    }
}
