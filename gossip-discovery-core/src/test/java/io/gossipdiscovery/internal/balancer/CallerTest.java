package io.gossipdiscovery.internal.balancer;

import static io.gossipdiscovery.internal.balancer.CallerFixture.healthy;
import static io.gossipdiscovery.internal.balancer.CallerFixture.lastResort;
import static io.gossipdiscovery.internal.balancer.CallerFixture.share;
import static io.gossipdiscovery.internal.balancer.CallerFixture.standby;
import static io.gossipdiscovery.internal.balancer.CallerFixture.target;
import static io.gossipdiscovery.internal.balancer.CallerFixture.targets;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.REFUSED;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.TIMED_OUT;
import static io.gossipdiscovery.internal.balancer.ConnectionFailure.UNKNOWN_HOST;
import static io.gossipdiscovery.internal.balancer.Outcome.DECLINED;
import static io.gossipdiscovery.internal.balancer.Outcome.ERROR;
import static io.gossipdiscovery.internal.balancer.Outcome.SUCCESS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.within;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.gossipdiscovery.routing.Candidate;
import io.gossipdiscovery.routing.Priority;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** States what a caller does. The simulator compares it with round robin under load. */
class CallerTest {
    private CallerFixture stock = new CallerFixture();

    private static String[] hosts(String site, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> site + "-" + i).toArray(String[]::new);
    }

    @Nested
    class WithinAPriority {
        @BeforeEach
        void listThree() {
            stock.list(healthy("a"), healthy("b"), healthy("c"));
        }

        @Test
        void equalInstancesAreCalledByRoundRobin() {
            List<String> first = stock.call(3);

            assertThat(first).containsExactlyInAnyOrder("a", "b", "c");
            assertThat(stock.call(3)).isEqualTo(first);
        }

        @ParameterizedTest
        @EnumSource(names = "SUCCESS", mode = EnumSource.Mode.EXCLUDE)
        void anInstanceThatAnswersWorseThanItsSiblingsGetsFewCalls(Outcome outcome) {
            stock.call(100);
            stock.answer(outcome, "a");

            assertThat(share(stock.call(1000), "a")).isLessThan(0.02);
        }

        @Test
        void aHealedInstanceHasItsShareAgainWithinAMinute() {
            stock.answer(ERROR, "a");
            stock.callFor(ofMinutes(2));
            stock.answer(SUCCESS, "a");
            stock.callFor(ofMinutes(1));

            assertThat(share(stock.call(300), "a")).isCloseTo(1 / 3.0, within(0.01));
        }

        @Test
        void instancesThatAllFailShareTheCalls() {
            stock.answer(ERROR, "a", "b", "c");

            assertThat(share(stock.call(3000), "a")).isCloseTo(1 / 3.0, within(0.03));
        }

        @Test
        void anInstanceWithABacklogHandsItsTurnOverForTenSecondsAtMost() {
            stock.call(30);
            stock.caller.start("a", stock.now);
            stock.pass(ofSeconds(1));
            assertThat(stock.call(30)).doesNotContain("a");

            stock.pass(ofSeconds(9));

            assertThat(stock.call(3)).contains("a");
            assertThat(stock.statistics("a").running()).isZero();
        }

        @Test
        void aFailingInstanceKeepsItsTurnIfItsSiblingsHaveNoRoom() {
            stock.answer(ERROR, "a");
            stock.call(300);

            List<String> running =
                    Stream.generate(() -> stock.pick().instance()).limit(90).toList();

            assertThat(share(running, "a")).isGreaterThan(0.25);
        }

        @Test
        void aSuspiciouslyQuickInstanceGetsOnlyItsOwnTurns() {
            stock.call(300);
            stock.answerAtOnce("b");
            stock.call(150);
            stock.answer(ERROR, "a");

            assertThat(share(stock.call(30_000), "b")).isCloseTo(1 / 3.0, within(0.01));
        }

        @Test
        void oneVeryLongCallDoesNotMakeHealthyInstancesLookTooQuick() {
            stock.call(100);
            Call<String> export = stock.pick();
            stock.pass(Duration.ofSeconds(30));
            export.end(SUCCESS, stock.now);
            stock.call(100);

            stock.answer(ERROR, "a");

            assertThat(share(stock.call(300), "a")).isLessThan(0.05);
        }

        @Test
        void requestsThatAlternateDoNotStarveAnEqualInstance() {
            stock.list(healthy("a"), healthy("b"));
            List<String> hosts = new ArrayList<>();

            for (int i = 0; i < 20_000; i++) {
                stock.answer(i % 2 == 0 ? DECLINED : SUCCESS, "a", "b");
                hosts.addAll(stock.call(1));
            }

            assertThat(share(hosts, "a")).isBetween(0.4, 0.6);
            assertThat(stock.events()).isEmpty();
        }

        @Test
        void aSessionWhoseRequestsAreDeclinedDoesNotAccuseItsInstance() {
            for (int i = 0; i < 10_000; i++) {
                String host = i % 2 == 0 ? "a" : "b";
                stock.caller.choose(List.of(host), List.of(), stock.now);
                stock.caller
                        .start(host, stock.now)
                        .end(host.equals("a") ? DECLINED : SUCCESS, stock.now);
                stock.pass(CallerFixture.CALL_TIME);
            }

            assertThat(stock.events()).isEmpty();
        }

        @Test
        void strictRoundRobinIgnoresErrors() {
            stock = new CallerFixture(Caller.DEFAULT_EJECTION_TIME, false);
            listThree();
            stock.answer(ERROR, "a");

            assertThat(share(stock.call(300), "a")).isCloseTo(1 / 3.0, within(0.001));
        }

        @Test
        void aNewProcessDoesNotInheritTheErrorsOrTheEjectionOfItsAddress() {
            stock.answer(ERROR, "a");
            stock.call(100);
            stock.failToConnect(REFUSED, "b");
            stock.answer(SUCCESS, "a");

            listThree();
            assertThat(stock.call(6)).containsOnly("c");

            stock.list(healthy("a").withProcess(2), healthy("b").withProcess(2), healthy("c"));
            assertThat(stock.call(3)).containsExactlyInAnyOrder("a", "b", "c");
        }

        @Test
        void anInstanceThatIsNoLongerListedIsForgotten() {
            Call<String> late = stock.caller.start("a", stock.now);
            stock.list(healthy("b"));

            late.end(REFUSED, stock.now);

            assertThat(stock.caller.statistics(stock.now)).containsOnlyKeys(target("b"));
            assertThat(stock.check()).isEmpty();
        }
    }

    @Nested
    class Priorities {
        @BeforeEach
        void listOneOfEach() {
            stock.list(lastResort("doubtful"), standby("us"), standby("ap"), healthy("eu"));
        }

        @Test
        void onlyTheFirstPriorityThatHasInstancesIsCalled() {
            assertThat(stock.call(1000)).containsOnly("eu");
            stock.list(lastResort("doubtful"), standby("us"), standby("ap"));
            assertThat(stock.call(1000)).containsOnly("us");
            stock.list(
                    healthy("lost").withPriority(Priority.LAST_RESORT, 1), lastResort("doubtful"));
            assertThat(stock.call(1000)).containsOnly("doubtful");
            stock.list();
            assertThat(stock.caller.pick(List.of(), stock.now)).isEmpty();
        }

        @ParameterizedTest
        @EnumSource(names = {"DECLINED", "THROTTLED", "ABANDONED"})
        void a4xxOrAClientThatHangsUpNeverCausesAFailover(Outcome outcome) {
            stock.answer(outcome, "eu");

            assertThat(stock.call(1000)).containsOnly("eu");
        }

        @Test
        void callsThatAreCancelledLongBeforeAnAnswerIsDueCauseNoFailover() {
            stock.call(20);
            stock.answerAtOnce("eu");
            stock.answer(Outcome.TIMEOUT, "eu");

            assertThat(stock.call(1000)).containsOnly("eu");
        }

        @ParameterizedTest
        @EnumSource(names = {"ERROR", "UNAVAILABLE", "TIMEOUT"})
        void sevenErrorsOrTimeoutsInARowMoveTheCallsToTheNextPriority(Outcome outcome) {
            stock.answer(outcome, "eu");

            assertThat(stock.call(7)).containsOnly("eu");
            assertThat(share(stock.call(100), "us")).isGreaterThanOrEqualTo(0.99);
        }

        @Test
        void aFailingStandbyIsLeftForTheNextOneAndFinallyForALastResort() {
            stock.answer(ERROR, "eu", "us");
            assertThat(share(stock.call(1000), "ap")).isGreaterThan(0.97);

            stock.answer(ERROR, "ap");
            assertThat(share(stock.call(1000), "doubtful")).isGreaterThan(0.97);
        }

        @Test
        void aLargeSiteIsLeftAfterAboutOneFailureOfEachInstance() {
            List<String> all = new ArrayList<>(List.of(hosts("us", 30)));
            all.add("ap");
            stock.caller.update(all.stream().map(CallerFixture::standby).toList(), stock.now);
            stock.answer(ERROR, hosts("us", 30));

            assertThat(stock.call(200).stream().filter(it -> it.startsWith("us")))
                    .hasSizeLessThan(50);
        }

        @Test
        void aStandbyThatOnlyDeclinesDoesNotKeepTheCallsUntilItDoesTheWork() {
            stock.list(healthy("eu"), standby("us"));
            stock.call(100);
            stock.answer(ERROR, "eu");
            stock.answer(DECLINED, "us");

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
                stock = new CallerFixture();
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
        void callsReturnOverTwentySeconds(int instances) {
            stock.list(standby("us"));
            stock.call(100);
            List<Candidate<String>> all = new ArrayList<>(List.of(standby("us")));
            Stream.of(hosts("eu", instances)).map(CallerFixture::healthy).forEach(all::add);

            stock.caller.update(all, stock.now);

            assertThat(share(stock.callFor(ofSeconds(4)), "eu")).isBetween(0.05, 0.2);
            assertThat(share(stock.callFor(ofSeconds(16)), "eu")).isBetween(0.5, 0.7);
            assertThat(stock.call(100)).doesNotContain("us");
        }

        @Test
        void callsReturnMoreSlowlyAfterEachRelapse() {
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
            stock.answer(ERROR, "eu", "us", "ap", "doubtful");
            stock.call(500);

            assertThat(share(stock.call(2000), "eu")).isGreaterThan(0.99);
        }

        @Test
        void theStartAndTheEndOfAFailoverAreReported() {
            stock.answer(ERROR, "eu");
            stock.call(100);
            assertThat(stock.events()).containsExactly("FAILOVER_STARTED us");

            stock.answer(SUCCESS, "eu");
            stock.callFor(ofMinutes(1));

            assertThat(stock.events()).containsExactly("FAILOVER_ENDED eu");
        }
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
        void aFailingZoneIsLeftForAnotherZoneAndNotForAnotherSite() {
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

    @Nested
    class Retries {
        @Test
        void aRetryAvoidsTheInstancesThatWereTried() {
            stock.list(healthy("a"), healthy("b"), healthy("c"));
            stock.answer(ERROR, "c");

            assertThat(stock.call(100, "a", "b")).containsOnly("c");
        }

        @Test
        void aRetryAloneNeverStartsAFailover() {
            stock.list(healthy("eu"), standby("us"));

            assertThat(stock.call(10, "eu")).containsOnly("eu");
        }

        @Test
        void aRetryAvoidsAnotherSiteThatWasTriedButNotForALastResort() {
            stock.list(standby("us-1"), standby("us-2"), standby("ap-1"));
            assertThat(stock.call(10, "us-1")).containsOnly("ap-1");
            assertThat(stock.caller.isEnough(List.of("us-2"), targets("us-1"), stock.now))
                    .isFalse();

            stock.list(standby("us-1"), standby("us-2"), lastResort("doubtful"));
            assertThat(stock.call(10, "us-1")).containsOnly("us-2");
        }

        @Test
        void aRetryIsNeverATrial() {
            stock.list(healthy("eu"), standby("us"));
            stock.answer(ERROR, "eu");
            stock.call(7);

            assertThat(stock.call(1000, "eu")).containsOnly("us");
        }
    }

    @Nested
    class RulesOfTheApplication {
        @Test
        void eachOfferIsWiderThanTheOneBefore() {
            stock.list(healthy("a"), healthy("b"), standby("us"), lastResort("doubtful"));
            stock.failToConnect(REFUSED, "b");

            assertThat(stock.offer(Offer.PREFERRED)).containsExactly("a");
            assertThat(stock.offer(Offer.CONNECTABLE)).containsExactly("a", "us", "doubtful");
            assertThat(stock.offer(Offer.ALL)).containsExactly("a", "b", "us", "doubtful");
        }

        @Test
        void anOfferIsTheSameObjectUntilItChanges() {
            stock.list(healthy("a"), healthy("b"));
            List<String> before = stock.offer(Offer.PREFERRED);

            stock.call(100);

            assertThat(stock.offer(Offer.PREFERRED)).isSameAs(before);
        }

        @Test
        void nothingEjectedOrFailingIsEnough() {
            stock.list(healthy("good"), healthy("ejected"), healthy("failing"));
            stock.failToConnect(REFUSED, "ejected");
            IntStream.range(0, 7)
                    .forEach(i -> stock.caller.start("failing", stock.now).end(ERROR, stock.now));

            assertThat(isEnough()).isFalse();
            assertThat(isEnough("ejected", "failing")).isFalse();
            assertThat(isEnough("ejected", "failing", "good")).isTrue();
        }

        @Test
        void callsReturnAlthoughASubsetOfTheWiderOfferHasOnlyStandbyInstances() {
            stock.list(healthy("eu"), standby("us"));
            callLastOfOffer(100, ERROR);
            assertThat(share(callLastOfOffer(2000, ERROR), "eu")).isCloseTo(0.005, within(0.001));

            callLastOfOffer(3000, SUCCESS);

            assertThat(callLastOfOffer(100, SUCCESS)).containsOnly("eu");
        }

        /** Makes calls with a rule that leaves only the last instance of each offer. */
        private List<String> callLastOfOffer(int count, Outcome outcomeHere) {
            List<String> called = new ArrayList<>();
            while (called.size() < count) {
                List<String> left =
                        Stream.of(Offer.values())
                                .map(stock::offer)
                                .map(it -> it.subList(it.size() - 1, it.size()))
                                .filter(it -> stock.caller.isEnough(it, List.of(), stock.now))
                                .findFirst()
                                .orElseThrow();
                String host = stock.caller.choose(left, List.of(), stock.now).orElseThrow();
                Call<String> call = stock.caller.start(host, stock.now);
                stock.pass(CallerFixture.CALL_TIME);
                call.end(host.equals("eu") ? outcomeHere : SUCCESS, stock.now);
                called.add(host);
            }
            return called;
        }

        @Test
        void theLastInstanceOfAnApiVersionIsOfferedAndCalledAlthoughItIsEjected() {
            stock.list(
                    healthy("old-1").withApiVersion("1"),
                    healthy("old-2").withApiVersion("1"),
                    healthy("new").withApiVersion("2"));
            stock.failToConnect(REFUSED, "old-2", "new");

            assertThat(stock.offer(Offer.PREFERRED)).containsExactly("old-1", "new");
            assertThat(stock.offer(Offer.CONNECTABLE)).containsExactly("old-1", "new");
            assertThat(choose("new")).isEqualTo("new");
            assertThat(stock.call(10)).containsOnly("old-1");
        }

        @Test
        void anInstanceThatIsListedTwiceGetsTwiceTheCalls() {
            stock.list(healthy("a"), healthy("b"));

            List<String> chosen = Stream.generate(() -> choose("a", "a", "b")).limit(30).toList();

            assertThat(Collections.frequency(chosen, "a")).isEqualTo(20);
        }

        @Test
        void anInstanceThatIsNoCandidateCountsAsHealthyAndCanBeEjected() {
            stock.list(standby("us"));
            assertThat(choose("us", "added")).isEqualTo("added");

            stock.failToConnect(REFUSED, "added");

            assertThat(choose("us", "added")).isEqualTo("us");
        }

        @Test
        void aCopyOfAnInstanceIsRecognizedByItsAddress() {
            stock.list(healthy("a"), standby("us"));

            assertThat(Stream.generate(() -> choose("US", "A")).limit(10)).containsOnly("A");
        }

        private boolean isEnough(String... left) {
            return stock.caller.isEnough(List.of(left), List.of(), stock.now);
        }

        private String choose(String... left) {
            return stock.caller.choose(List.of(left), List.of(), stock.now).orElseThrow();
        }
    }

    @Nested
    class FailedConnections {
        @BeforeEach
        void listThree() {
            stock.list(healthy("a"), healthy("b"), healthy("c"));
        }

        @ParameterizedTest
        @EnumSource
        void aFailedConnectionEjectsAtOnce(ConnectionFailure failure) {
            stock.failToConnect(failure, "a");

            assertThat(stock.call(100)).containsOnly("b", "c");
        }

        @Test
        void anEjectionIsReportedOnlyAfterACheckHasConfirmedIt() {
            stock.failToConnect(REFUSED, "a");
            assertThat(stock.caller.ejection(target("a"), stock.now)).isEmpty();

            stock.check("a");

            assertThat(stock.caller.ejection(target("a"), stock.now)).isPresent();
            assertThat(stock.events()).containsExactly("EJECTED a");
        }

        @Test
        void aCheckThatConnectsEndsTheEjection() {
            stock.failToConnect(REFUSED, "a");

            assertThat(stock.check()).containsExactly("a");

            assertThat(stock.offer(Offer.PREFERRED)).contains("a");
            assertThat(stock.events()).isEmpty();
        }

        @Test
        void anEjectedInstanceIsCheckedOnceASecond() {
            stock.failToConnect(REFUSED, "a");
            stock.check("a");
            stock.check("a");

            stock.pass(Duration.ofMillis(999));
            assertThat(stock.check("a")).isEmpty();
            stock.pass(Duration.ofMillis(1));
            assertThat(stock.check("a")).containsExactly("a");
            assertThat(stock.check("a")).isEmpty();
        }

        @Test
        void checksFindOutThatAWholeSiteIsCutOff() {
            String[] site = hosts("us", 20);
            List<Candidate<String>> all =
                    Stream.concat(Stream.of(site), Stream.of("ap"))
                            .map(CallerFixture::standby)
                            .toList();
            stock.caller.update(all, stock.now);

            stock.failToConnect(REFUSED, "us-1");
            IntStream.range(0, 5).forEach(round -> stock.check(site));

            assertThat(stock.call(10)).containsOnly("ap");
        }

        @Test
        void aCheckCanBeRequestedForAnInstanceWhoseCallsReportNothing() {
            stock.caller.requestCheck("a", stock.now);
            assertThat(stock.offer(Offer.PREFERRED)).contains("a");

            stock.check("a");

            assertThat(stock.offer(Offer.PREFERRED)).doesNotContain("a");
        }

        @Test
        void ifAllInstancesAreEjectedAllAreCalled() {
            stock.failToConnect(REFUSED, "a", "b", "c");

            assertThat(stock.offer(Offer.PREFERRED)).containsExactly("a", "b", "c");
            assertThat(stock.caller.pick(List.of(), stock.now)).isPresent();
        }

        @Test
        void onlyTheAnswerToALaterCallEndsAnEjection() {
            Call<String> earlier = stock.caller.start("a", stock.now);
            stock.pass(ofSeconds(1));
            stock.failToConnect(REFUSED, "a");

            earlier.end(SUCCESS, stock.now);
            assertThat(stock.offer(Offer.PREFERRED)).doesNotContain("a");

            stock.caller.start("a", stock.now).end(SUCCESS, stock.now);
            assertThat(stock.offer(Offer.PREFERRED)).contains("a");
        }

        @Test
        void aConnectTimeoutDoesNotEjectAnInstanceThatAnswersMeanwhile() {
            Call<String> slow = stock.caller.start("a", stock.now);
            stock.call(3);

            slow.end(TIMED_OUT, stock.now);

            assertThat(stock.offer(Offer.PREFERRED)).contains("a");
        }

        @Test
        void afterAFaultOfTheCallerTheFirstInstanceThatAnswersDoesNotGetAllCalls() {
            stock.failToConnect(UNKNOWN_HOST, "a", "b");
            stock.failToConnect(REFUSED, "c");

            stock.caller.start("a", stock.now).end(SUCCESS, stock.now);

            assertThat(stock.offer(Offer.PREFERRED)).containsExactly("a", "b");
        }

        @Test
        void anEjectionEndsAfterItsLongestTime() {
            stock.failToConnect(REFUSED, "a");

            stock.pass(Caller.DEFAULT_EJECTION_TIME.minusNanos(1));
            assertThat(stock.offer(Offer.PREFERRED)).doesNotContain("a");
            stock.pass(Duration.ofNanos(1));
            assertThat(stock.offer(Offer.PREFERRED)).contains("a");
        }

        @Test
        void anEjectionTimeOfZeroEjectsNothing() {
            stock = new CallerFixture(Duration.ZERO, true);
            listThree();

            stock.failToConnect(REFUSED, "a");

            assertThat(stock.offer(Offer.PREFERRED)).contains("a");
            assertThat(stock.check("a")).isEmpty();
        }
    }

    @Nested
    class Accusations {
        @Test
        void anInstanceThatKeepsFailingIsNamedWithTheEvidenceUntilItHeals() {
            stock.list(healthy("a"), healthy("b"));
            stock.answer(ERROR, "a");
            stock.callFor(ofMinutes(3));
            assertThat(stock.events()).containsExactly("OUTLIER_FOUND a");
            assertThat(stock.statistics("a").outlier().orElseThrow().why())
                    .matches("(\\d+) of its last \\1 calls failed .*; on the others, 0 of 20");

            stock.answer(SUCCESS, "a");
            stock.callFor(ofMinutes(2));

            assertThat(stock.events()).containsExactly("OUTLIER_CLEARED a");
            assertThat(stock.statistics("a").outlier()).isEmpty();
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2, 3, 20})
        void nobodyIsAccusedIfAllInstancesFailTogether(int count) {
            String[] all = hosts("eu", count);
            stock.caller.update(Stream.of(all).map(CallerFixture::healthy).toList(), stock.now);
            stock.callFor(ofMinutes(1));

            stock.answer(ERROR, all);
            stock.callFor(ofMinutes(3));
            stock.answer(SUCCESS, all);
            stock.callFor(ofMinutes(1));

            assertThat(stock.events()).isEmpty();
        }

        @Test
        void instancesOfDifferentApiVersionsAreNotCompared() {
            stock.list(healthy("old").withApiVersion("1"), healthy("new").withApiVersion("2"));
            stock.answer(Outcome.DECLINED, "old");

            stock.callFor(ofMinutes(3));

            assertThat(stock.events()).isEmpty();
        }

        @Test
        void statisticsAreNotShownAfterFiveMinutesWithoutCalls() {
            stock.list(healthy("a"));
            stock.call(5);
            assertThat(stock.statistics("a").time()).isEqualTo(CallerFixture.CALL_TIME);

            stock.pass(ofMinutes(5));

            assertThat(stock.caller.statistics(stock.now)).isEmpty();
        }
    }

    @Test
    void onlyTheFirstEndOfACallCounts() {
        stock.list(healthy("a"));
        Call<String> call = stock.pick();

        call.end(SUCCESS, stock.now);
        call.end(ERROR, stock.now);

        assertThat(stock.statistics("a").calls()).isEqualTo(1);
        assertThat(stock.statistics("a").failures()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "200, SUCCESS",
        "304, SUCCESS",
        "302, DECLINED",
        "404, DECLINED",
        "429, THROTTLED",
        "502, ERROR",
        "503, UNAVAILABLE"
    })
    void eachHttpStatusHasAnOutcome(int status, Outcome outcome) {
        assertThat(Outcome.ofHttpStatus(status)).isEqualTo(outcome);
    }

    @Test
    void callsFromManyThreadsAllEnd() throws Exception {
        Callable<Void> calls =
                () -> {
                    Random random = new Random(1);
                    for (int i = 0; i < 2000; i++) {
                        stock.list(healthy("a"), healthy("b"), standby("us"));
                        Call<String> call = stock.pick();
                        switch (random.nextInt(10)) {
                            case 0 -> call.end(REFUSED, stock.now);
                            case 1 -> call.end(ERROR, stock.now);
                            default -> call.end(SUCCESS, stock.now);
                        }
                        stock.check();
                    }
                    return null;
                };
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            for (Future<Void> result : threads.invokeAll(Collections.nCopies(8, calls))) {
                result.get();
            }
        } finally {
            threads.shutdown();
        }

        assertThat(stock.caller.statistics(stock.now).values())
                .hasSize(3)
                .allMatch(it -> it.running() == 0);
    }

    @Test
    void badArgumentsAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new CallerFixture(ofSeconds(-1), true))
                .withMessageContaining("ejection-time");
        assertThatNullPointerException().isThrownBy(() -> healthy(null)).withMessage("instance");
    }
}
