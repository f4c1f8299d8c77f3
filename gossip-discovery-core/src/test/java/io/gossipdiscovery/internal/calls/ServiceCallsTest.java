package io.gossipdiscovery.internal.calls;

import static io.gossipdiscovery.internal.calls.CalledInstances.QUICK;
import static io.gossipdiscovery.internal.calls.CalledInstances.share;
import static io.gossipdiscovery.internal.calls.CalledInstances.target;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossipdiscovery.internal.balancer.ConnectionFailure;
import io.gossipdiscovery.internal.balancer.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** States the starter's rule. The simulator compares it with round robin on instances of limited capacity. */
class ServiceCallsTest {
    private CalledInstances stock = new CalledInstances(1, 2, 3);

    @Test
    void afterTheirFirstAnswersTwoColdInstancesAlternate() {
        stock = new CalledInstances(1, 2);
        List<Integer> called = new ArrayList<>();

        for (int millis : List.of(900, 300, 80, 4, 60, 3, 40, 3, 90, 2, 30, 2)) {
            Call<Integer> call = stock.start(stock.pick());
            stock.pass(ofMillis(millis));
            call.end(Outcome.SUCCESS, stock.now);
            called.add(call.instance());
        }

        assertThat(called.subList(1, 12))
                .zipSatisfy(
                        called.subList(0, 11), (it, before) -> assertThat(it).isNotEqualTo(before));
    }

    @ParameterizedTest
    @ValueSource(strings = {"timeout", "cancelled without a report", "refused", "certificate", "broken"})
    void anInstanceThatDoesNotAnswerGetsOnlyTrialsUntilItAnswersOne(String fault) {
        stock.callFor(10);
        stock.behaviors.put(1, behavior(fault));
        stock.callFor(10);

        assertThat(share(stock.callFor(130), 1)).isBetween(0.005, 0.01);
        assertThat(stock.events()).noneMatch(it -> it.kind() == BalancerEvent.Kind.OUTLIER_FOUND);

        stock.behaviors.clear();
        stock.callFor(14);
        // A round that begins at another instance can move one call across the end of the period.
        assertThat(stock.callFor(30)).filteredOn(it -> it == 1).hasSizeBetween(99, 101);
    }

    @Test
    void equalBurstsAreSharedEquallyByHealthyInstances() {
        stock = new CalledInstances(1, 2);
        stock.start(stock.pick()).end(Outcome.SUCCESS, stock.now + QUICK.toNanos());

        for (int burst = 0; burst < 50; burst++) {
            stock.pass(ofSeconds(1));
            List<Call<Integer>> calls =
                    Stream.generate(() -> stock.start(stock.pick())).limit(4).toList();
            calls.forEach(stock.ends(Outcome.SUCCESS, QUICK));

            assertThat(calls).map(Call::instance).containsExactlyInAnyOrder(1, 1, 2, 2);
        }
    }

    @Test
    void aHangIsAvoidedAlthoughTheTimeoutIsCloseToTheUsualDuration() {
        stock.offered.forEach(it -> stock.behaviors.put(it, stock.ends(Outcome.SUCCESS, ofMillis(1200))));
        stock.callFor(7);
        stock.behaviors.put(1, stock.ends(Outcome.TIMEOUT, ofSeconds(2)));

        assertThat(share(stock.callFor(30), 1)).isLessThan(0.1);
    }

    @Test
    void aSlowInstanceAmongMany404sIsNamedAsSlow() {
        Random random = new Random(1);
        stock.callFor(10);
        stock.offered.forEach(it -> stock.behaviors.put(
                it,
                call -> (random.nextBoolean()
                                ? stock.ends(Outcome.CLIENT_ERROR, QUICK)
                                : stock.ends(Outcome.SUCCESS, it == 1 ? ofSeconds(1) : QUICK))
                        .accept(call)));

        stock.callFor(120);

        assertThat(stock.events()).isNotEmpty().noneMatch(it -> it.text().contains("4xx"));
    }

    @ParameterizedTest
    @CsvSource({"429, 0", "503, 0", "429, 0.3"})
    void aSlowInstanceHandsFewTurnsToASiblingThatRejectsThem(int status, double notFound) {
        stock = new CalledInstances(1, 2);
        Random random = new Random(1);
        Supplier<Outcome> served = () -> random.nextDouble() < notFound ? Outcome.CLIENT_ERROR : Outcome.SUCCESS;
        stock.callFor(10);
        Map<Long, Integer> callsBySecond = new HashMap<>();
        List<Call<Integer>> rejected = new ArrayList<>();
        stock.behaviors.put(1, call -> stock.ends(served.get(), ofMillis(800)).accept(call));
        stock.behaviors.put(2, call -> {
            boolean isOverLimit = callsBySecond.merge(stock.now / 1_000_000_000, 1, Integer::sum) > 6;
            if (isOverLimit) {
                rejected.add(call);
            }
            stock.ends(isOverLimit ? Outcome.ofHttpStatus(status) : served.get(), CalledInstances.QUICK)
                    .accept(call);
        });

        assertThat(stock.callFor(300)).hasSizeGreaterThan(50 * rejected.size());
    }

    @ParameterizedTest(name = "timeouts are reported: {0}")
    @ValueSource(booleans = {true, false})
    void requestsThatHangOnAnyInstanceMoveFewCalls(boolean isReported) {
        stock.offered.forEach(it -> hangSometimes(it, 1 / 3.0, isReported));

        double deviation = IntStream.range(0, 300)
                .mapToDouble(any -> Math.abs(share(stock.callFor(9), 1) - 1 / 3.0))
                .average()
                .orElseThrow();

        assertThat(deviation).isLessThan(0.02);
    }

    @ParameterizedTest
    @CsvSource({"0, 0.3, 0.06", "0.1, 0.6, 0.08"})
    void anInstanceWithManyMoreTimeoutsThanItsSiblingsLosesMostOfItsCalls(double ofAll, double ofOne, double limit) {
        stock.offered.forEach(it -> hangSometimes(it, ofAll, true));
        stock.callFor(60);

        hangSometimes(1, ofOne, true);

        assertThat(share(stock.callFor(3000), 1)).isLessThan(limit);
    }

    @Test
    void aSilentInstanceReturnsSoonerIfItsSiblingsMissCallsToo() {
        stock.offered.forEach(it -> hangSometimes(it, 0.5, false));
        stock.callFor(10);
        stock.behaviors.put(1, call -> {});
        stock.callFor(5);
        assertThat(share(stock.callFor(5), 1)).isLessThan(0.15);

        stock.behaviors.remove(1);
        stock.callFor(4);

        assertThat(share(stock.callFor(3), 1)).isGreaterThan(0.25);
    }

    @Test
    void aSlowInstanceLosesCallsAlthoughSomeAreCancelledOnAllInstances() {
        stock.offered.forEach(it -> hangSometimes(it, 0.1, false));
        stock.callFor(60);

        Random random = new Random(1);
        stock.behaviors.put(1, call -> {
            if (random.nextDouble() >= 0.1) {
                stock.ends(Outcome.SUCCESS, ofSeconds(1)).accept(call);
            }
        });

        assertThat(share(stock.callFor(3000), 1)).isLessThan(1 / 6.0);
    }

    private void hangSometimes(int instance, double probability, boolean isReported) {
        Random random = new Random(instance);
        Consumer<Call<Integer>> hang = isReported ? stock.ends(Outcome.TIMEOUT, ofSeconds(2)) : call -> {};
        stock.behaviors.put(
                instance,
                call -> (random.nextDouble() < probability ? hang : stock.ends(Outcome.SUCCESS, QUICK)).accept(call));
    }

    private Consumer<Call<Integer>> behavior(String fault) {
        return switch (fault) {
            case "timeout" -> stock.ends(Outcome.TIMEOUT, ofSeconds(30));
            case "refused" -> stock.fails(ConnectionFailure.REFUSED);
            case "certificate" -> stock.fails(ConnectionFailure.TLS);
            case "broken" -> stock.fails(ConnectionFailure.BROKEN);
            default -> call -> {};
        };
    }

    @Test
    void aFailedConnectionActsAtOnce() {
        stock.start(1).end(ConnectionFailure.REFUSED, stock.now);

        assertThat(stock.callFor(1)).containsOnly(2, 3);
    }

    @Test
    void oneBrokenConnectionIsNoEvidence() {
        stock.callFor(3);
        stock.start(1).end(ConnectionFailure.BROKEN, stock.now);

        assertThat(share(stock.callFor(3), 1)).isCloseTo(1 / 3.0, within(0.001));
    }

    @Test
    void aQuietCallerMakesAtMostOneTrialInTenCalls() {
        stock.start(1).end(ConnectionFailure.REFUSED, stock.now);
        stock.pass(ofSeconds(60));

        assertThat(stock.callFor(1)).doesNotContain(1);
        assertThat(stock.callFor(1)).contains(1);
    }

    @Test
    void severalSilentInstancesAreAvoidedTogether() {
        stock = new CalledInstances(1, 2, 3, 4, 5);
        stock.callFor(10);
        Stream.of(1, 2, 3).forEach(it -> stock.behaviors.put(it, behavior("timeout")));

        assertThat(stock.callFor(120)).filteredOn(it -> it <= 3).hasSizeLessThan(60);
    }

    @Test
    void anExchangeThatTellsNothingDoesNotEndASilence() {
        stock.callFor(10);
        AtomicInteger calls = new AtomicInteger();
        stock.behaviors.put(1, call -> {
            if (calls.incrementAndGet() % 2 == 0) {
                call.end(Outcome.ABANDONED, stock.now);
            }
        });

        assertThat(share(stock.callFor(120), 1)).isLessThan(0.03);
    }

    @ParameterizedTest
    @EnumSource(names = {"ERROR", "UNAVAILABLE", "CLIENT_ERROR", "REDIRECT", "ABANDONED"})
    void noStatusMovesACallOrNamesAnInstance(Outcome outcome) {
        stock.callFor(10);
        stock.behaviors.put(1, stock.ends(outcome, QUICK));

        assertThat(share(stock.callFor(60), 1)).isCloseTo(1 / 3.0, within(0.001));
        assertThat(stock.events()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ERROR, 0.5, 0.5", "SUCCESS, 0, 0.2"})
    void aSlowInstanceLosesItsCallsOnlyToOneThatServesThem(Outcome ofOther, double min, double max) {
        stock = new CalledInstances(1, 2);
        stock.callFor(60);
        stock.behaviors.put(1, stock.ends(Outcome.SUCCESS, ofSeconds(3)));
        stock.behaviors.put(2, stock.ends(ofOther, QUICK));

        assertThat(share(stock.callFor(30), 1)).isBetween(min, max);
    }

    @ParameterizedTest(name = "after {0} healthy seconds")
    @ValueSource(ints = {0, 60})
    void aSlowInstanceGetsFewCallsAndIsNamed(int healthySeconds) {
        stock.callFor(healthySeconds);
        stock.behaviors.put(1, stock.ends(Outcome.SUCCESS, ofSeconds(1)));

        assertThat(share(stock.callFor(60), 1)).isLessThan(0.1);
        assertThat(stock.events()).map(BalancerEvent::target).containsExactly(target(1));
        assertThat(stock.balancer.faults()).containsValue(InstanceFault.SLOW_OUTLIER);
    }

    @Test
    void theSlowOneOfTwoInstancesSetsNoStandardByAnsweringFirst() {
        stock = new CalledInstances(1, 2);
        stock.behaviors.put(1, stock.ends(Outcome.SUCCESS, ofSeconds(3)));
        stock.behaviors.get(1).accept(stock.start(1));
        stock.pass(ofSeconds(3));

        assertThat(share(stock.callFor(120), 1)).isLessThan(0.1);
    }

    @Test
    void theOnlyInstanceThatDoesTheWorkIsNoOutlier() {
        stock = new CalledInstances(1, 2);
        stock.callFor(60);
        stock.behaviors.put(2, stock.ends(Outcome.CLIENT_ERROR, QUICK));
        stock.callFor(1);
        stock.behaviors.put(1, stock.ends(Outcome.SUCCESS, ofSeconds(3)));

        stock.callFor(60);

        assertThat(stock.events()).isEmpty();
    }

    @Test
    void theInstancesOfAnotherBalancerAreNotCompared() {
        for (int i = 0; i < 300; i++) {
            stock.ends(Outcome.SUCCESS, i > 100 && i % 3 == 0 ? ofSeconds(1) : QUICK)
                    .accept(stock.start(1 + i % 3));
            stock.pass(ofMillis(100));
        }

        assertThat(stock.events()).isEmpty();
    }

    @Test
    void anInstanceThatJoinsAmongLongCallsGetsItsShare() {
        stock = new CalledInstances(1, 2);
        Stream.of(1, 2, 3).forEach(it -> stock.behaviors.put(it, stock.ends(Outcome.SUCCESS, ofSeconds(45))));
        stock.callFor(200);
        stock.offered = List.of(1, 2, 3);

        assertThat(share(stock.callFor(60), 3)).isCloseTo(1 / 3.0, within(0.01));
        assertThat(stock.events()).isEmpty();
    }

    @Test
    void theOnlyOfferedInstanceKeepsItsCalls() {
        stock.callFor(3);
        stock.behaviors.put(1, behavior("refused"));
        stock.offered = List.of(1);

        assertThat(stock.callFor(3)).containsOnly(1);
    }

    @Test
    void aSiblingWithAQueueTakesOverNoCall() {
        refuseBesideAFullSibling();

        assertThat(share(stock.callFor(3), 1)).isCloseTo(0.5, within(0.001));
    }

    /** The sibling has no room, so the refusing instance keeps its turns. The application may retry each of them. */
    @Test
    void aRefusedCallIsNotFollowedByAnotherToTheSameInstance() {
        refuseBesideAFullSibling();

        List<Integer> called = stock.callFor(3);

        assertThat(called).contains(1).doesNotContainSequence(1, 1);
    }

    /** With a single failure now and then, the instance is in doubt, but keeps its turns. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theRetryOfACallWithoutAResponseGoesToAnotherInstance(boolean timesOut) {
        stock = new CalledInstances(1, 2);
        stock.callFor(10);

        for (int i = 0; i < 100; i++) {
            int failing = stock.pick();
            Call<Integer> call = stock.start(failing);
            if (timesOut) {
                stock.pass(ofSeconds(1));
                call.end(Outcome.TIMEOUT, stock.now);
            } else {
                call.end(ConnectionFailure.BROKEN, stock.now);
            }

            assertThat(stock.callFor(1 + i % 2).get(0)).isNotEqualTo(failing);
        }
    }

    @ParameterizedTest
    @CsvSource({"SUCCESS, 10, 1", "ABANDONED, 1, 0", "ABANDONED, 1, 1", "ABANDONED, 10, 0", "ABANDONED, 10, 1"})
    void anEndpointThatTimesOutAtEverySecondCallDoesNotStayWithOneInstance(
            Outcome ofOtherCalls, int healthySeconds, int firstTimeout) {
        stock = new CalledInstances(1, 2);
        stock.callFor(healthySeconds);
        List<Integer> timedOut = new ArrayList<>();

        for (int i = 0; i < 400; i++) {
            boolean timesOut = i % 2 == firstTimeout;
            int instance = stock.pick();
            stock.ends(timesOut ? Outcome.TIMEOUT : ofOtherCalls, timesOut ? ofSeconds(1) : QUICK)
                    .accept(stock.start(instance));
            stock.pass(ofSeconds(1));
            if (timesOut) {
                timedOut.add(instance);
            }
        }

        assertThat(share(timedOut, 1)).isBetween(0.3, 0.7);
        assertThat(stock.events()).isEmpty();
    }

    private void refuseBesideAFullSibling() {
        stock = new CalledInstances(1, 2);
        stock.callFor(10);
        stock.behaviors.put(1, behavior("refused"));
        stock.behaviors.put(2, stock.ends(Outcome.SUCCESS, ofSeconds(5)));
        stock.callFor(1);
    }

    @Test
    void aNewProcessAtAnAddressStartsWithoutItsPredecessorsRecord() {
        stock.start(1).end(ConnectionFailure.REFUSED, stock.now);

        stock.balancer.forget(target(1));

        assertThat(stock.callFor(1)).contains(1);
    }
}
