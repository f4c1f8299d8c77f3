package io.gossipdiscovery.calls.internal.balancer;

import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.healthy;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.hosts;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.lastResort;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.share;
import static io.gossipdiscovery.calls.internal.balancer.BalancerFixture.standby;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.REFUSED;
import static io.gossipdiscovery.internal.balancer.Outcome.CLIENT_ERROR;
import static io.gossipdiscovery.internal.balancer.Outcome.ERROR;
import static io.gossipdiscovery.internal.balancer.Outcome.SUCCESS;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossipdiscovery.internal.balancer.Outcome;
import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PriorityChooserTest {
    private BalancerFixture stock = new BalancerFixture();

    @BeforeEach
    void listOneOfEach() {
        stock.list(lastResort("unconfirmed"), standby("us"), standby("ap"), healthy("eu"));
    }

    @Test
    void onlyTheFirstPriorityThatHasInstancesIsCalled() {
        assertThat(stock.call(1000)).containsOnly("eu");
        stock.list(lastResort("unconfirmed"), standby("us"), standby("ap"));
        assertThat(stock.call(1000)).containsOnly("us");
        stock.list(healthy("lost").withPriority(Priority.LAST_RESORT, 1), lastResort("unconfirmed"));
        assertThat(stock.call(1000)).containsOnly("unconfirmed");
        stock.list();
        assertThat(stock.balancer.pick(List.of(), stock.now)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"CLIENT_ERROR", "ABANDONED"})
    void a4xxOrAClientThatHangsUpNeverCausesAFailover(Outcome outcome) {
        stock.answer(outcome, "eu");

        assertThat(stock.call(1000)).containsOnly("eu");
    }

    @ParameterizedTest
    @EnumSource(names = {"ERROR", "TIMEOUT"})
    void sevenErrorsOrTimeoutsInARowMoveTheCallsToTheNextPriority(Outcome outcome) {
        stock.answer(outcome, "eu");

        assertThat(stock.call(7)).containsOnly("eu");
        assertThat(share(stock.call(100), "us")).isGreaterThanOrEqualTo(0.99);
    }

    @Test
    void callsThatAreCancelledLongBeforeAnAnswerIsDueCauseNoFailover() {
        stock.call(20);
        stock.answerAtOnce("eu");
        stock.answer(Outcome.TIMEOUT, "eu");

        assertThat(stock.call(1000)).containsOnly("eu");
    }

    @Test
    void callsFailOverToTheNextStandbyAndFinallyToALastResort() {
        stock.answer(ERROR, "eu", "us");
        assertThat(share(stock.call(1000), "ap")).isGreaterThan(0.97);

        stock.answer(ERROR, "ap");
        assertThat(share(stock.call(1000), "unconfirmed")).isGreaterThan(0.97);
    }

    @Test
    void callsFailOverFromALargeStandbyAfterAboutOneFailurePerInstance() {
        List<String> all = new ArrayList<>(List.of(hosts("us", 30)));
        all.add("ap");
        stock.balancer.update(all.stream().map(BalancerFixture::standby).toList(), stock.now);
        stock.answer(ERROR, hosts("us", 30));

        assertThat(stock.call(200).stream().filter(it -> it.startsWith("us"))).hasSizeLessThan(50);
    }

    @Test
    void aStandbyThatReturnsOnly4xxGetsFewCallsUntilItRecovers() {
        stock.list(healthy("eu"), standby("us"));
        stock.call(100);
        stock.answer(ERROR, "eu");
        stock.answer(CLIENT_ERROR, "us");

        assertThat(share(stock.call(1000), "us")).isLessThan(0.02);

        stock.answer(SUCCESS, "us");
        stock.call(1000);
        assertThat(share(stock.call(1000), "us")).isGreaterThan(0.98);
    }

    @Test
    void oneCallIn200TestsAFailingPriority() {
        stock.answer(ERROR, "eu");
        stock.call(7);

        assertThat(Collections.frequency(stock.call(2000), "eu")).isEqualTo(10);
    }

    @Test
    void aQuietCallerTestsAFailingPriorityOnceAMinute() {
        stock.answer(ERROR, "eu");
        stock.call(7);

        List<String> called = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            stock.pass(ofSeconds(10));
            called.addAll(stock.call(1));
        }

        assertThat(Collections.frequency(called, "eu")).isBetween(9, 11);
    }

    @Test
    void trialsFindTheOneInstanceThatHasHealed() {
        for (String healed : hosts("eu", 2)) {
            stock = new BalancerFixture();
            stock.list(healthy("eu-1"), healthy("eu-2"), standby("us"));
            stock.answer(ERROR, hosts("eu", 2));
            stock.callFor(ofSeconds(30));

            stock.answer(SUCCESS, healed);
            stock.callFor(ofSeconds(30));

            assertThat(stock.call(100)).doesNotContain("us");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 30})
    void callsFailBackWithASlowStartOfTwentySeconds(int instances) {
        stock.list(standby("us"));
        stock.call(100);
        List<Candidate<String>> all = new ArrayList<>(List.of(standby("us")));
        Stream.of(hosts("eu", instances)).map(BalancerFixture::healthy).forEach(all::add);

        stock.balancer.update(all, stock.now);

        assertThat(share(stock.callFor(ofSeconds(4)), "eu")).isBetween(0.05, 0.2);
        assertThat(share(stock.callFor(ofSeconds(16)), "eu")).isBetween(0.5, 0.7);
        assertThat(stock.call(100)).doesNotContain("us");
    }

    @Test
    void theSlowStartDoublesAfterEachRepeatedFailure() {
        for (int seconds : new int[] {20, 40, 80}) {
            stock.answer(ERROR, "eu");
            stock.call(100);
            stock.answer(SUCCESS, "eu");

            List<String> called = stock.callFor(ofSeconds(100));

            assertThat(called.lastIndexOf("us") / 100.0).isCloseTo(seconds, within(8.0));
        }
    }

    @Test
    void ifAllPrioritiesFailAlikeTheCallsStayWhereTheyWere() {
        stock.answer(ERROR, "eu", "us", "ap", "unconfirmed");
        stock.call(500);

        assertThat(share(stock.call(2000), "eu")).isGreaterThan(0.99);
    }

    @Nested
    class Zones {
        @BeforeEach
        void listTwoZones() {
            stock.list(healthy("near").withInZone(true), healthy("far"), standby("us"));
        }

        @Test
        void thePreferredZoneGetsAllCalls() {
            assertThat(stock.call(1000)).containsOnly("near");
        }

        @Test
        void aFailingZoneIsLeftForAnotherZoneAndNotForAStandby() {
            stock.answer(ERROR, "near");
            List<String> called = stock.call(1000);
            assertThat(share(called, "far")).isGreaterThan(0.98);
            assertThat(called).doesNotContain("us");

            stock.answer(SUCCESS, "near");
            stock.callFor(ofSeconds(30));

            assertThat(stock.call(100)).containsOnly("near");
        }

        @Test
        void anotherZoneTakesOnlyTheCallsForWhichItHasRoom() {
            stock.answer(ERROR, "near");
            stock.call(100);

            List<String> running =
                    Stream.generate(() -> stock.pick().instance()).limit(100).toList();

            assertThat(share(running, "far")).isBetween(0.01, 0.1);
        }

        @Test
        void aZoneWhoseInstancesAreEjectedIsLeftAtOnce() {
            stock.failToConnect(REFUSED, "near");

            assertThat(stock.call(100)).containsOnly("far");
        }

        @Test
        void aRetryLeavesAZoneThatHasNoOtherInstance() {
            assertThat(stock.call(100, "near")).containsOnly("far");
        }
    }
}
