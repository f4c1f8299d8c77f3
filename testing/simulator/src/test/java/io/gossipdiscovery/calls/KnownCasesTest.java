package io.gossipdiscovery.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossipdiscovery.calls.Fault.ColdStart;
import io.gossipdiscovery.calls.Scenario.Background;
import io.gossipdiscovery.calls.Scenario.Incident;
import io.gossipdiscovery.calls.Scenario.Service;
import io.gossipdiscovery.calls.Scenario.Traffic;
import io.gossipdiscovery.calls.Scenario.Work;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The cases that the caller must win, and those in which adaptive balancers are known to lose. */
class KnownCasesTest {
    /** Each fault, and the highest ratio to round robin's failures for busy and quiet callers. */
    static List<Arguments> faults() {
        return List.of(
                Arguments.of(new Fault.WrongStatus(500, 1), 0.02, 0.1),
                Arguments.of(new Fault.Hang(), 0.02, 0.1),
                Arguments.of(new Fault.WrongStatus(500, 0.2), 0.15, 0.5),
                Arguments.of(new Fault.Slow(10), 0.01, 0.02),
                Arguments.of(new Fault.Rollout(1, 0, new ColdStart(10, 2000)), 0.01, 0.03));
    }

    /** The load is 30 %. A busy caller makes 50 calls a second, and a quiet one makes two. */
    @ParameterizedTest
    @MethodSource("faults")
    void oneOutlierOfThreeCostsFewCalls(Fault fault, double busyLimit, double quietLimit) {
        Comparison busy = compare(Service.of(3, 4), Traffic.of(3, 150, Work.of(0.024), 5), fault);
        Comparison quiet = compare(Service.of(3, 1), Traffic.of(10, 20, Work.of(0.045), 5), fault);

        Results.printRow(fault + ", busy", busy.ratio());
        Results.printRow(fault + ", quiet", quiet.ratio());
        assertThat(busy.ratio()).isLessThanOrEqualTo(busyLimit);
        assertThat(quiet.ratio()).isLessThanOrEqualTo(quietLimit);
    }

    @Test
    void aProvenOutlierGetsFewCallsFromAVeryBusyCaller() {
        Comparison result =
                compare(Service.of(3, 50), Traffic.of(1, 1000, Work.of(0.02), 5), new Fault.WrongStatus(500, 1));

        Results.printRow("1,000 calls a second: failed calls, %", result.ours().failedPercent());
        assertThat(result.ours().failedPercent()).isLessThanOrEqualTo(0.15);
    }

    /** Each condition, and the highest ratio to round robin's avoidable failures. */
    static List<Arguments> conditions() {
        return List.of(
                Arguments.of(new Condition.SlowDatabase(3, 60, Scenario.FOR_EVER), 0.15),
                Arguments.of(new Condition.SlowDatabase(10, 60, Scenario.FOR_EVER), 0.15),
                Arguments.of(new Condition.Rejections(429, 0.05, 0), 0.05),
                Arguments.of(new Condition.Rejections(503, 0.05, 60), 0.05),
                Arguments.of(new Condition.Timeouts(0.03, 60), 0.1),
                Arguments.of(new Condition.LongRequests(0.01, 500), 0.1),
                Arguments.of(new Condition.Bursts(40), 0.1));
    }

    /** The ratio is taken over many seeds, because that of a single one can be off by half. */
    @ParameterizedTest
    @MethodSource("conditions")
    @Tag("simulate")
    void aBrokenInstanceIsAlsoAvoidedWhileAllInstancesAreAffected(Condition condition, double limit) {
        Traffic traffic = Traffic.of(1, 20, Work.of(0.1), 5 * condition.maxSlowness());
        Incident incident = Incident.ofOne(new Fault.WrongStatus(500, 1), 60);

        double ratio = ScenarioRun.avoidableRatio(LongStream.rangeClosed(1, 20)
                .mapToObj(seed -> new Scenario(seed, Service.of(3, 50), traffic, incident, condition, 240))
                .toList());

        Results.printRow(condition.toString(), ratio);
        assertThat(ratio).isLessThanOrEqualTo(limit);
    }

    /**
     * All instances are slow for five minutes, and one breaks this many seconds after they have
     * recovered. The first minute in which the others are healthy and it is broken is measured.
     */
    @ParameterizedTest
    @CsvSource({"3, 10, 0", "3, 10, -60", "3, 10, 30", "2, 10, 0", "8, 50, 0"})
    void aBrokenInstanceIsAvoidedRightAfterASlowPeriod(int instances, double factor, double delay) {
        double measuredFrom = 360 + Math.max(0, delay);
        Scenario scenario = new Scenario(
                1,
                Service.of(instances, 50),
                Traffic.of(1, 20, Work.of(0.1), factor),
                Incident.ofOne(new Fault.WrongStatus(500, 1), 360 + delay),
                new Condition.SlowDatabase(factor, 60, 360),
                measuredFrom,
                measuredFrom + 60);

        Comparison result = ScenarioRun.compare(scenario);

        System.out.printf("one of %d breaks %s s after a slowdown by %s: %s%n", instances, delay, factor, result);
        assertThat(result.ratio()).isLessThanOrEqualTo(0.25);
    }

    /** The two healthy instances cannot take all calls, and must not be overloaded with them. */
    @ParameterizedTest
    @CsvSource({"0.75, 2", "0.75, 1", "0.8, 0.9", "0.8, 0.5"})
    void aHungInstanceDoesNotTakeTheBusyOthersDown(double load, double timeout) {
        Traffic traffic = Traffic.of(1, load * 3 * 4 / 0.1, Work.of(0.1), timeout);

        Comparison result = compare(Service.of(3, 4), traffic, new Fault.Hang());

        System.out.printf("hang at load %s, timeout %s s: %s%n", load, timeout, result);
        assertThat(result.excess()).isNotPositive();
    }

    /** Four calls in five take 20 ms, and the others 1.5 s. */
    @ParameterizedTest
    @CsvSource({"3, 403", "2, 404"})
    void anInstanceThatDeclinesAtOnceAttractsNoCalls(int instances, int status) {
        Traffic traffic = Traffic.of(1, 15, new Work(0.02, 1.5, 0.2, 0.2), 10);

        Comparison result = compare(Service.of(instances, 200), traffic, new Fault.WrongStatus(status, 1));

        System.out.printf("one of %d answers %d: %s%n", instances, status, result);
        assertThat(result.excess()).isNotPositive();
    }

    @Test
    void equalInstancesWithSomeErrorsAreNotAccusedAndShareTheCalls() {
        Traffic traffic = new Traffic(1, 5, Work.of(0.02), new Background(0.03, 0, false), 5, 0);
        Scenario scenario = new Scenario(1, Service.of(6, 4), traffic, Incident.ofOne(Fault.NONE, 0), 400);

        Tally ours = ScenarioRun.compare(scenario).ours();

        assertThat(ours.accusingRuns).isZero();
        assertThat(6.0 * ours.callsToFirst / ours.calls).isBetween(0.85, 1.15);
    }

    @Test
    void aLightInstanceGetsItsWeightUnderLoad() {
        Tally ours = compare(
                        Service.of(2, 200).withWeights(List.of(5, 95)),
                        Traffic.of(1, 1000, Work.of(0.05), 5),
                        Fault.NONE)
                .ours();

        Results.printRow("share of an instance with the weight 5, %", 100.0 * ours.callsToFirst / ours.calls);
        assertThat(100.0 * ours.callsToFirst / ours.calls).isBetween(4.5, 5.5);
    }

    @ParameterizedTest
    @CsvSource({"1, 0.05", "3, 0.15"})
    void aHangingInstanceWithAUniqueWeightIsAvoided(int weight, double limit) {
        Comparison result = compare(
                Service.of(3, 50).withWeights(List.of(weight, 2, 2)),
                Traffic.of(1, 50, Work.of(0.05), 5),
                new Fault.Hang());

        Results.printRow("hang with the weight " + weight, result.ratio());
        assertThat(result.ratio()).isLessThanOrEqualTo(limit);
    }

    /** The first instance has the fault in the second of two minutes. */
    private static Comparison compare(Service service, Traffic traffic, Fault fault) {
        return ScenarioRun.compare(new Scenario(1, service, traffic, Incident.ofOne(fault, 60), 120));
    }
}
